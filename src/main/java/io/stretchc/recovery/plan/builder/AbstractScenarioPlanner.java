package io.stretchc.recovery.plan.builder;

import static io.stretchc.recovery.steps.Trait.COUNTS_SERVERS;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.PlanPreconditions;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.ServerCondition.Answering;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The way of a cluster from what it is to what a scenario wants, in the order that is the same for all of them: servers come,
 * streams change, servers leave, leaders go home, and the result is checked. Each scenario adds what only it needs.
 */
public abstract class AbstractScenarioPlanner {
    public final PlanningContext facts;
    public final Scenario scenario;
    public final ReturningServers coming;
    /** The servers that can hold streams in the end, with their tags then. */
    public final SortedMap<ServerName, List<String>> natives;

    public final PlacementSearch homes;
    public final PlanBuilder steps;
    public final StreamMoves change;
    public final List<Refusal> refusals = new ArrayList<>();
    public final List<String> warnings = new ArrayList<>();
    public final List<LossEntry> losses = new ArrayList<>();

    /**
     * A way of the cluster.
     *
     * @param natives the servers that can hold streams in the end; they may be added later
     */
    public AbstractScenarioPlanner(
            PlanningContext facts,
            Scenario scenario,
            ReturningServers coming,
            SortedMap<ServerName, List<String>> natives) {
        this.facts = facts;
        this.scenario = scenario;
        this.coming = coming;
        this.natives = natives;
        homes = new PlacementSearch(facts, natives);
        steps = new PlanBuilder(facts);
        change = new StreamMoves(facts, steps, homes);
    }

    /** The plan, or the reasons why there is none. */
    public final PlanResult plan() {
        decide();
        return refusals.isEmpty() ? way() : new PlanResult.Refused(refusals);
    }

    /** Decides what becomes of servers and streams, and finds the reasons against it. */
    public void decide() {}

    /** Adds the steps. */
    public abstract PlanResult way();

    /** Adds a reason why there is no plan; see {@link Refusal#of}. */
    @FormatMethod
    public void refuse(Reason reason, @FormatString String text, @Nullable Object... values) {
        refusals.add(Refusal.of(reason, text, values));
    }

    /** The same if it was found. */
    @FormatMethod
    public void refuse(boolean found, Reason reason, @FormatString String text, @Nullable Object... values) {
        PlanPreconditions.refuse(found, reason, text, values).forEach(refusals::add);
    }

    /** Adds a warning, with values as in {@link Messages#text}. */
    @FormatMethod
    public void warn(@FormatString String text, @Nullable Object... values) {
        warnings.add(Messages.text(text, values));
    }

    /** The same if this is so. */
    @FormatMethod
    public void warn(boolean so, @FormatString String text, @Nullable Object... values) {
        if (so) {
            warn(text, values);
        }
    }

    /** Declared streams that the snapshot does not show. */
    public List<String> unseen(boolean bridged) {
        List<StreamSpec> unseen = facts.missingStreams();
        unseen.forEach(s -> losses.add(LossReport.unseen(s, bridged)));
        return unseen.stream().map(s -> s.name().text()).toList();
    }

    /** Starts empty servers, one after another: each that joins raises the quorum, so it must be current before the next. */
    public void join(List<ServerModel> servers, String reason) {
        String end = ServerFact.REMOVED_NAMES_EXPIRE.isTrueFor(facts.version)
                ? "for five minutes after the removal. The plan then waits until they have passed."
                : "until its members were restarted. Restart them first, one at a time.";
        warn(
                !servers.isEmpty(),
                "If %s [was|were] removed shortly before, the meta group refuses [its name|their names] %s",
                ServerModel.names(servers),
                end);
        var there = new ArrayList<>(facts.reachableMembers());
        for (ServerModel server : servers) {
            steps.start(
                            server,
                            true,
                            List.of(new Answering(List.copyOf(there)), new MetaCurrent(List.copyOf(there))),
                            true,
                            Risk.SAFE)
                    .because(reason);
            there.add(server.name());
        }
    }

    /** Restarts servers. Streams of two replicas need both to accept writes, so they have a third meanwhile. */
    public void restart(Runnable restarts) {
        List<StreamAssessment> two = facts.streams(f -> f.replicas() == 2).toList();
        two.forEach(f -> change.scale(
                f, 3, "It needs both of its replicas to accept writes. While servers restart, it has a third."));
        restarts.run();
        two.stream()
                .filter(f -> homes.replicas(f) != 3)
                .forEach(f -> change.scale(f, 2, "It has the number of replicas that it had."));
    }

    /** Waits until each of these streams is whole. */
    public void await(Stream<StreamAssessment> streams, String reason) {
        streams.forEach(f -> steps.awaitStream(f).because(reason));
    }

    /** Takes out the reserves that were there for the servers that are back. */
    public void farewell() {
        leave(Lists.with(coming.vacant(facts), coming.leaving()));
    }

    /** What follows the removal of a server. */
    public void removed(ServerName server) {}

    /** Takes servers out of the cluster, one at a time. Those that run are stopped. */
    public void leave(Collection<ServerName> leaving) {
        List<ServerName> stay = List.copyOf(natives.keySet());
        if (leaving.stream().anyMatch(s -> facts.runs(s) && facts.isMetaMember(s))) {
            steps.moveMetaLeader(facts.preferredLeaders(stay), "lead-meta-away")
                    .because("A server that leaves must not lead.");
        }
        for (ServerName server : leaving) {
            boolean runs = facts.runs(server);
            Role role = facts.roleOf(server);
            boolean arbiter = facts.temporaryVoters().contains(server);
            if (facts.isMetaMember(server)) {
                steps.remove(
                                server,
                                runs,
                                List.of(new MetaLeaderAmong(stay), new Answering(stay), new MetaCurrent(stay)))
                        .because(switch (arbiter ? Role.ARBITER : role) {
                                    case STAND_IN ->
                                        "For the group it was the lost server, which is back under another name.";
                                    case ARBITER -> "It was needed while servers were away.";
                                    default ->
                                        runs
                                                ? "The topology does not have it, and no stream needs it."
                                                : "It does not answer, and counts for the quorum until it is removed.";
                                }
                                + " Members are removed one at a time, and each removal is confirmed in the leader's list."
                                + (runs ? " Because it runs, its removal switches its JetStream off." : ""));
            }
            removed(server);
            if (runs) {
                steps.stop(server, role).because("It is no longer a member, only a server with routes.");
            }
        }
    }

    /** Moves the leader of a stream that the plan created home: the meta leader lets any of its members lead. */
    public void leaderHome(StreamSpec created, List<String> tags) {
        List<ServerName> members = homes.candidates(tags);
        leaderHome(StreamId.of(created), homes.atHome(homes.placement(created), members), members, created.replicas());
    }

    /** Moves the leader of a stream home, if its placement prefers a site, and if it may be elsewhere in the end. */
    public void leaderHome(StreamAssessment fate) {
        boolean elsewhere = steps.changes(fate)
                || fate.peers().size() < fate.replicas()
                || !natives.keySet().containsAll(fate.peers());
        List<ServerName> members = elsewhere ? homes.candidates(steps.placement(fate)) : fate.peers();
        List<ServerName> home = homes.atHome(fate.stream(), members);
        ServerName leads = fate.leader();
        if (leads == null || !home.contains(leads) || steps.disturbs(fate)) {
            leaderHome(fate.id(), home, members, steps.replicas(fate));
        }
    }

    private void leaderHome(StreamId stream, List<ServerName> home, Collection<ServerName> members, int replicas) {
        boolean oneAtHome = Math.min(replicas, members.size()) > members.size() - home.size();
        if (!home.isEmpty() && oneAtHome && home.size() < members.size()) {
            steps.moveStreamLeader(stream, home).because("Its placement prefers this site. Leaders move last.");
        }
    }

    /**
     * The last part of every way: leaders go home, that of the meta group after all others, and the invariants are checked.
     *
     * @param all whether all leaders go home; otherwise only those of streams that the plan is about
     * @param why the reason why there is nothing to do, if that is so
     */
    public PlanResult end(boolean all, String strategy, String why) {
        await(
                facts.streams(f -> all && !steps.about(f) && f.hasStuckConsumer(facts)),
                "A consumer of it has no leader although enough of its members answer, or lacks replicas.");
        facts.streams(f -> !f.hasNoSurvivor() && (steps.about(f) || (all && !f.isDegraded())))
                .forEach(this::leaderHome);
        List<ServerName> home = facts.preferredLeaders(natives.keySet());
        // where connected clusters share the meta group, its leader has no home
        if (all && home.size() < natives.size() && !facts.sharesMetaGroup()) {
            steps.moveMetaLeader(home, "lead-meta").because("It is the last leader to move, to its preferred site.");
        }
        steps.verify(null).because("The invariants must hold in a whole cluster.");
        return planned(strategy, why);
    }

    /** The plan of the steps so far, or that there is nothing to do. */
    public PlanResult planned(String strategy, String why) {
        if (steps.all().stream().noneMatch(this::needed)) {
            return new PlanResult.NothingToDo(why);
        }
        Stream<ServerName> started =
                steps.all().stream().flatMap(s -> Stream.ofNullable(s.action().starts()));
        commonWarnings(Lists.with(Lists.with(coming.names(), coming.former()), started.toList()));
        return planned(new Strategy(null, strategy));
    }

    /** The plan of the steps so far. */
    public PlanResult planned(Strategy strategy) {
        return new PlanResult.Planned(new PlanAssembler(facts, steps).plan(scenario, strategy, losses, warnings));
    }

    /**
     * Adds the warnings that belong to any plan.
     *
     * @param known the servers whose silence is the reason for the plan, and those that it starts
     */
    public void commonWarnings(Collection<ServerName> known) {
        List<ServerName> silent = Lists.without(facts.hasSite() ? facts.unreachableOutsideSite() : List.of(), known);
        List<ServerName> outside =
                silent.stream().filter(n -> !facts.isMetaMember(n)).toList();
        warnOf("""
                Other servers do not answer either: %s. The plan does not remove them. Start them first if you can.""", Lists.without(silent, outside));
        if (facts.snapshot.meta().members().isEmpty()) {
            warnOf("""
                    Without a meta leader, only the number of members is known. It suggests that %s never joined. Make sure of
                    that before you approve this plan. If a server did join, start it first, or name it with `--lost` too if it is
                    gone for good.""", outside);
        } else {
            warnOf("""
                    The meta group does not count %s. Start new servers when this plan is done, with `stretchc plan
                    converge`.""", outside);
        }
        warnOf("""
                The servers run %s; the plan is for the oldest. Plans for mixed releases were not
                tested.""", facts.census.mixedVersions() ? facts.census.versions() : List.of());
        List<ServerName> foreign = Lists.without(
                facts.hasSite() && facts.sharesMetaGroup() ? facts.declaredVotersInSite() : List.of(),
                facts.topology.sites().stream()
                        .flatMap(s -> s.servers().stream())
                        .map(ServerSpec::currentName)
                        .toList());
        warnOf("""
                The topology does not have %s. If [it belongs|they belong] to a connected cluster, plan with the topology of that
                cluster: nobody here sees its streams, and what they would lose.""", foreign);
        List<String> gaps = facts.snapshot.gaps().stream()
                .filter(g -> Stream.concat(facts.allNamesInSite().stream(), known.stream())
                        .noneMatch(n -> g.subject().equals("server " + n)))
                .map(g -> Messages.sentence(g.subject() + ": " + g.reason()))
                .toList();
        if (!gaps.isEmpty()) {
            boolean one = gaps.size() == 1;
            warn("""
                    The snapshot has %s, and the plan does not cover what was not seen. If you can mend that, do so, and make the
                    plan again. %s: %s""", one ? "a gap" : gaps.size() + " gaps", one ? "It is" : "The first", gaps.get(0));
        }
        warn(
                facts.leader() == null && facts.membersKnown,
                "Without a meta leader, no server lists streams without a copy on a survivor: those that the"
                        + " topology does not declare are not in this plan.");
    }

    /** Returns whether a step changes something, or waits for what does not hold yet. */
    private boolean needed(Step step) {
        Action a = step.action();
        boolean repeats = a.is(WAITS)
                || a.is(MOVES_LEADER)
                || a.starts() != null
                || step.after().isEmpty()
                || a.is(COUNTS_SERVERS);
        return !repeats || !step.after().stream().allMatch(c -> c.holds(facts.snapshot));
    }

    /** Warns about some names, if there are any. */
    @FormatMethod
    public void warnOf(@FormatString String text, Collection<?> names) {
        warn(!names.isEmpty(), text, names);
    }

    /** Warns about streams without a copy on a server that answers. */
    public void gone(List<String> streams) {
        warnOf("""
                No server has a copy of %s: this plan does not change them. Delete those that are still listed, and restore them
                from a backup.""", streams);
    }

    /** A few of many sentences that say the same. */
    public static String few(List<String> sentences) {
        int most = 5;
        return sentences.stream().limit(most).collect(Collectors.joining(" "))
                + (sentences.size() > most ? " The same holds for " + (sentences.size() - most) + " more." : "");
    }
}
