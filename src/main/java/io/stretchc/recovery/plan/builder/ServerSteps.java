package io.stretchc.recovery.plan.builder;

import static io.stretchc.recovery.steps.Trait.CONFIRMS_META_LEADER;
import static io.stretchc.recovery.steps.Trait.COUNTS_SERVERS;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import com.google.errorprone.annotations.CheckReturnValue;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Action.Evidence;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.ClusterAction.AttestLost;
import io.stretchc.recovery.steps.ClusterAction.AwaitMembers;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.AwaitNaturalQuorum;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RemovePeerId;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.ClusterAction.TakeCensus;
import io.stretchc.recovery.steps.ClusterAction.VerifyCluster;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.Listing;
import io.stretchc.recovery.steps.MetaCondition.MajorityWithout;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.MetaCondition.MetaLed;
import io.stretchc.recovery.steps.MetaCondition.NaturalQuorum;
import io.stretchc.recovery.steps.MetaCondition.NoMetaLeader;
import io.stretchc.recovery.steps.MetaCondition.NotMetaMember;
import io.stretchc.recovery.steps.MetaCondition.NotMetaPeer;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.ServerCondition.Answering;
import io.stretchc.recovery.steps.ServerCondition.Reconfigured;
import io.stretchc.recovery.steps.ServerCondition.Restarted;
import io.stretchc.recovery.steps.ServerCondition.Running;
import io.stretchc.recovery.steps.ServerCondition.RunsRelease;
import io.stretchc.recovery.steps.ServerCondition.ServerTagged;
import io.stretchc.recovery.steps.ServerCondition.Silent;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects the steps of a plan in their order, and creates those about servers. Time limits are at least twice what real servers needed. */
@CheckReturnValue
public abstract class ServerSteps {
    private static final Duration LOOK = Duration.ofSeconds(30);

    /** All members that are left may have to vote for the same one, and each attempt takes 4 to 9 s (2.10.27). */
    private static final Duration ELECTION = Duration.ofMinutes(3);

    static final Duration UPDATE = Duration.ofMinutes(1);

    /** Up to 2.10 a leader cannot be told which server is to follow it, so that many step-downs may be needed. */
    private static final Duration HOMECOMING = Duration.ofMinutes(3);

    private static final Duration RESCUE = Duration.ofMinutes(6);
    private static final Duration PERSON = Duration.ofMinutes(10);

    final PlanningContext facts;
    final CliCommands hand;
    private final List<Step> steps = new ArrayList<>();
    private final Set<String> ids = new HashSet<>();
    /** Thousands of steps may have the same reason, which is then in memory once. */
    private final Map<String, String> reasons = new HashMap<>();

    /** The servers that restart. */
    final Set<ServerName> restarted = new HashSet<>();
    /** The servers that can hold streams after the steps so far, with their tags. */
    final SortedMap<ServerName, List<String>> tags;

    ServerSteps(PlanningContext facts) {
        this.facts = facts;
        hand = new CliCommands(facts.cluster(), facts.version);
        tags = facts.hostTags();
    }

    List<Step> all() {
        return Collections.unmodifiableList(steps);
    }

    /** Adds steps that follow from others, each after the step that it follows from. */
    public void follow(Consumer<Step> more) {
        List<Step> before = List.copyOf(steps);
        steps.clear();
        for (Step s : before) {
            steps.add(s);
            more.accept(s);
        }
    }

    public void census(Collection<ServerName> survivors) {
        census(List.of(), List.of(), survivors);
    }

    public void census(List<SiteName> lost, Collection<ServerName> silent, Collection<ServerName> survivors) {
        step("census", new TakeCensus(lost))
                .after(
                        new Answering(List.copyOf(survivors)),
                        new Running(List.copyOf(facts.serversWithoutJetStream.keySet())))
                .after(new Silent(List.copyOf(silent)))
                .by(
                        lost.isEmpty()
                                ? "every server that is left is listed once"
                                : "every survivor is listed once, and no server of the lost site",
                        hand.system("server list"),
                        hand.report())
                .because("Before anything is done, it must be clear which servers answer.");
    }

    public void attest(SiteName site, List<ServerName> silent, String what) {
        step("attest-" + site, new AttestLost(site))
                .before(new Silent(silent))
                .by("somebody who can see the site confirms that its servers are " + what)
                .because("From outside, a site that is cut off looks like one that is dead, and the next steps let the"
                        + " survivors decide without it. If the site is alive, it goes on acknowledging messages, and these are"
                        + " lost in the end.");
    }

    public void copyStores(List<ServerName> servers) {
        step("copy-stores", new CopyStores(servers))
                .before(new Answering(servers))
                .risk(Risk.SAFE, "delete the copies")
                .by("copy the store directory of each of these servers while it runs; do not stop it")
                .because(
                        "They hold the only copies of streams that lost their majority, until those streams have moved.");
    }

    /**
     * Starts a server.
     *
     * @param current whether it must be a current member before the next step
     */
    public Draft start(ServerModel model, boolean blank, List<Condition> before, boolean current, Risk risk) {
        ServerName server = model.name();
        List<ServerName> name = List.of(server);
        String undo = facts.isMetaMember(server) ? "stop it again" : "remove it from the meta group, then stop it";
        tags.put(server, model.tags());
        String store = !blank
                ? ", as it was: do not empty or move it"
                : model.role() == Role.SERVER ? ", which must be empty: move away what is in it" : "";
        return step(
                        "start-" + server,
                        new StartServer(server, model.role(), Objects.requireNonNull(model.home()), blank))
                .before(before)
                .after(model.votes() ? new Answering(name) : new Running(name))
                .after(new MetaCurrent(current ? name : List.of()))
                .risk(risk, risk == Risk.IRREVERSIBLE ? null : undo)
                .by(Messages.text(
                        """
                        in %s, as %s: %sstart `nats-server -c %s`, where OUT is the output directory of `stretchc compile` or
                        `stretchc arbiter`; its store is %s%s""", model.home(), server, hand.secrets(), hand.file(model), model.storeDir(), store));
    }

    /** Stops a server that is no member any more. */
    public Draft stop(ServerName server, Role role) {
        return step("stop-" + server, new StopServer(server, role))
                .before(new NotMetaMember(server))
                .after(new Silent(List.of(server)))
                .risk(Risk.SAFE, "start it again, under another name")
                .by(process("stop", server) + ", and keep it from starting again");
    }

    /** Stops a server that a later step starts again, or its original. */
    public Draft stopForNow(ServerName server, Role role, List<Condition> before) {
        return step("stop-" + server, new StopServer(server, role))
                .before(before)
                .after(new Silent(List.of(server)))
                .risk(Risk.DISRUPTIVE, "start it again")
                .by(process("stop", server) + ", until a later step");
    }

    public Draft restart(ServerName server, String run, Role role, List<ServerName> others) {
        return step("restart-" + server, new RestartServer(server, role))
                .before(new MetaLed(), new Answering(others), new MajorityWithout(server))
                .after(new Restarted(server, run), new MetaCurrent(List.of(server)), new MajorityWithout(server))
                .risk(Risk.DISRUPTIVE, "nothing to undo")
                .by(process("restart", server) + " with SIGTERM (not in lame duck mode); do not change its"
                        + " configuration and its store");
    }

    private static String process(String what, ServerName server) {
        return what + " the nats-server process of " + server + " on its host";
    }

    /** Returns whether the server belongs to a meta group, which then has to do without it while it restarts. */
    private boolean grouped(ServerName server) {
        return facts.cluster().hasMetaGroup() && !facts.serversWithoutJetStream.containsKey(server);
    }

    /** What must hold while a server is away: no group may lack its majority. Where there is no group, the others run. */
    private List<Condition> spared(ServerName server, List<ServerName> others) {
        return grouped(server)
                ? List.of(new Answering(others), new MetaCurrent(others), new MajorityWithout(server))
                : List.of(new Running(others));
    }

    /** Where there is a group, the server is a member of it again that it can do without. */
    private List<Condition> back(ServerName server) {
        return grouped(server) ? List.of(new MetaCurrent(List.of(server)), new MajorityWithout(server)) : List.of();
    }

    /** Restarts a server with another release, once all others are current and no stream needs it. */
    public Draft upgrade(ServerModel model, UpgradeServer action, List<ServerName> others) {
        ServerName server = action.server();
        String flag = action.guarded() ? ", and with this line added: `" + UpgradeServer.FLAG + "`" : "";
        return step("upgrade-" + server + "-" + action.to(), action)
                .before(spared(server, others))
                .after(new RunsRelease(server, action.to()))
                .after(back(server))
                .risk(Risk.DISRUPTIVE, Messages.text("""
                        start nats-server %s again, with the same store and the former configuration, before anybody uses
                        what only %s has""", action.from(), action.to()))
                .by(Messages.text("""
                        %s: stop nats-server in lame duck mode (`nats-server --signal ldm`), and when it has ended, start nats-server
                        %s with the same configuration and store%s""", CliCommands.host(model), action.to(), flag));
    }

    /** Gives a server its new configuration; one that is restarted is away for some seconds. */
    public Draft configure(ServerModel model, ConfigureServer action, ServerState.Now now, List<ServerName> others) {
        ServerName server = action.server();
        List<ServerName> name = List.of(server);
        boolean away = action.restart();
        String line = Tag.same(action.tags(), model.tags()) ? "" : ", with the line " + CliCommands.line(action.tags());
        String then = away ? "restart nats-server with SIGTERM, and with the same store" : hand.reload(server);
        tags.put(server, action.tags());
        return step("configure-" + server, action)
                .before(
                        away
                                ? spared(server, others)
                                : grouped(server)
                                        ? List.of(new MetaLed(), new Answering(name))
                                        : List.of(new Running(name)))
                .after(new ServerTagged(server, action.tags()))
                .after(
                        away && grouped(server)
                                ? new Restarted(server, now.id())
                                : new Reconfigured(server, Objects.requireNonNullElse(now.configured(), "")))
                .after(away ? back(server) : List.of())
                .risk(away ? Risk.DISRUPTIVE : Risk.SAFE, "give it the former configuration again")
                .by(Messages.text("""
                        %s: put %s, where OUT is the output directory of `stretchc compile`, in the place of its configuration%s, and
                        the files that it includes where it names them; check it with `nats-server -t -c FILE`; then %s""", CliCommands.host(model), hand.file(model), line, then));
    }

    public Draft awaitLeader() {
        return step("await-leader", new AwaitMetaLeader())
                .after(new MetaLed())
                .by("one server has a star, and it is one of those that run", hand.report());
    }

    public Draft awaitMembers(Collection<ServerName> members) {
        List<ServerName> all = List.copyOf(members);
        return step("await-members", new AwaitMembers(all))
                .after(new MetaLed(), new MetaCurrent(all))
                .by(
                        "one server has a star, and all of these are listed as current: " + Listing.all(all),
                        hand.report());
    }

    public Draft awaitNaturalQuorum() {
        return step("await-natural-quorum", new AwaitNaturalQuorum())
                .after(new NaturalQuorum())
                .within(RESCUE)
                .by("wait until five minutes have passed since the last rescue");
    }

    public Draft rescue(int quorum, List<ServerName> survivors, List<ServerName> silent) {
        return step("rescue", new RescueQuorum(quorum))
                .before(new Answering(survivors), new Silent(silent), new NoMetaLeader())
                .after(new MetaLed())
                .risk(Risk.DISRUPTIVE, "it ends by itself after five minutes")
                .by(
                        "an answer from each survivor with \"new_quorum\":" + quorum,
                        hand.system(
                                "request --replies=0 --timeout=2s '$JS.API.META.RESCUE'",
                                "{\"quorum_needed\":" + quorum + "}"));
    }

    public Draft remove(ServerName server, boolean running, List<Condition> before) {
        tags.remove(server);
        return step("remove-" + server, new RemovePeer(server))
                .before(before)
                .before(new MetaLed(), new Silent(running ? List.of() : List.of(server)))
                .after(new NotMetaMember(server))
                .risk(Risk.IRREVERSIBLE, null)
                .by("the report no longer lists " + server, hand.system("server raft peer-remove -f", server.text()));
    }

    /** Removes a member with an unknown name. */
    public Draft removeId(String peer) {
        return step("remove-peer-" + peer, new RemovePeerId(peer))
                .before(new MetaLed())
                .after(new NotMetaPeer(peer))
                .risk(Risk.IRREVERSIBLE, null)
                .by(
                        "an answer with \"success\":true, and a report without the peer " + peer,
                        hand.system("request '$JS.API.SERVER.REMOVE'", "{\"peer\":\"\",\"peer_id\":\"" + peer + "\"}"));
    }

    /** Changes all tags of a server; when only a person can change the file, the time limit is that for a person. */
    public Draft retag(ServerModel model, List<String> tags, String undo) {
        String where = CliCommands.host(model) + ": in " + hand.file(model) + ", or where the server has this file,";
        return retag("retag-", model.name(), tags, undo, where);
    }

    /** Keeps new replicas away from a server that leaves, which the topology may not have. */
    public void close(ServerName server) {
        var closed = new ArrayList<>(facts.tagsOf(server));
        closed.add(Tag.NO_STREAMS);
        String where = "on the host of " + server + ": in its configuration,";
        retag("close-", server, closed, "take the tag away again", where)
                .because("With the tag " + Messages.of(Tag.NO_STREAMS)
                        + ", a server is given no replica any more. Those that it has stay.");
    }

    private Draft retag(String id, ServerName server, List<String> tags, String undo, String where) {
        this.tags.put(server, tags);
        return step(id + server, new RetagServer(server, tags))
                .before(new MetaLed(), new Answering(List.of(server)))
                .after(new ServerTagged(server, tags))
                .risk(Risk.SAFE, undo)
                .by(where + " change the line to " + CliCommands.line(tags) + ", then " + hand.reload(server));
    }

    /** Up to 2.10 a step-down cannot name the next leader, so a person repeats it. */
    public Draft moveMetaLeader(List<ServerName> preferred, String id) {
        boolean named = ServerFact.STEP_DOWN_NAMES_SUCCESSOR.isTrueFor(facts.version) && !preferred.isEmpty();
        List<ServerName> next = named ? preferred.subList(0, 1) : preferred;
        return step(id, new MoveMetaLeader(preferred))
                .before(new MetaLed())
                .after(new MetaLeaderAmong(preferred))
                .risk(Risk.SAFE, "step down again")
                .by(
                        (named ? "" : "repeat it until ") + "the meta leader is " + Listing.any(next),
                        named
                                ? hand.system("server raft step-down -f", "--host=" + next.get(0))
                                : hand.system("server raft step-down -f"));
    }

    public Draft verify(@Nullable SiteName without) {
        return step("verify", new VerifyCluster(without))
                .before(facts.cluster().hasMetaGroup() ? List.of(new MetaLed()) : List.of())
                .by("there is one meta leader, and every member answers", hand.report());
    }

    Draft step(String id, Action action) {
        return new Draft(id, action);
    }

    /**
     * A step in the making. What is not said is as in most steps: no conditions, safe, nothing to undo, and the usual time limit.
     * Conditions on no server are left out. The reason for the step comes last, and adds it to the plan.
     */
    @CheckReturnValue
    public final class Draft {
        private final String id;
        private final Action action;
        private final List<Condition> before = new ArrayList<>();
        private final List<Condition> after = new ArrayList<>();
        private Duration within;
        private Risk risk = Risk.SAFE;
        private @Nullable String undo = "nothing to undo";
        private ByHand byHand = new ByHand("");

        private Draft(String id, Action action) {
            this.id = id;
            this.action = action;
            within = usual(action);
        }

        Draft before(Condition... conditions) {
            return before(List.of(conditions));
        }

        Draft before(List<Condition> conditions) {
            before.addAll(conditions);
            return this;
        }

        Draft after(Condition... conditions) {
            return after(List.of(conditions));
        }

        Draft after(List<Condition> conditions) {
            after.addAll(conditions);
            return this;
        }

        Draft within(Duration limit) {
            within = limit;
            return this;
        }

        /** @param how how to undo it; null if that is not possible */
        Draft risk(Risk of, @Nullable String how) {
            risk = of;
            undo = how;
            return this;
        }

        /** How a person does it: what to see then, or to do without a command, and the commands. */
        Draft by(String expect, String... commands) {
            byHand = new ByHand(List.of(commands), expect);
            return this;
        }

        /** Adds the step to the plan. */
        public void because(String reason) {
            restarted.addAll(action.restarts() == null ? List.of() : List.of(action.restarts()));
            before.removeIf(Condition::empty);
            after.removeIf(Condition::empty);
            String why = reasons.computeIfAbsent(reason, r -> r);
            steps.add(new Step(
                    unique(id), action, List.copyOf(before), List.copyOf(after), within, risk, undo, byHand, why));
        }
    }

    /** The time limit that is usual for a kind of step. */
    private static Duration usual(Action action) {
        boolean person =
                action.is(NEEDS_DRIVER) || action.evidence() == Evidence.WORD || action.evidence() == Evidence.COPIES;
        boolean looks = action.is(COUNTS_SERVERS) || action.leavesMetaGroup() != null;
        boolean elects = action.is(CONFIRMS_META_LEADER)
                && action.is(WAITS)
                && action.awaitedMembers().isEmpty();
        return person ? PERSON : looks ? LOOK : action.is(MOVES_LEADER) ? HOMECOMING : elects ? ELECTION : UPDATE;
    }

    private StepId unique(String text) {
        String plain = ShellWord.has(text, "_.-") ? text : text.replaceAll("[^\\w.-]", "_");
        String id = plain;
        for (int n = 2; !ids.add(id); n++) {
            id = plain + "~" + n;
        }
        return new StepId(id);
    }
}
