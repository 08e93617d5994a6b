package io.stretchc.recovery.plan.diagnosis;

import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ReplacementResolver;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanPreconditions;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Recommendation;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Scenario.Upgrade;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.release.Upgrades;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the plan that is due. It asks the planner for one scenario after another, the most urgent first: quorum, then copies,
 * then servers that come back, then changes. So nobody has to know the name of a scenario.
 */
public final class ScenarioSelector {
    private final PlanInput input;
    private final BiFunction<PlanInput, Scenario, PlanResult> planner;
    private final Supplier<PlanResult> change;
    private final PlanningContext facts;

    /**
     * Creates a search.
     *
     * @param planner makes the plan of a scenario
     * @param change makes the plan by which the cluster becomes what the topology declares, while nothing is lost
     */
    public ScenarioSelector(
            PlanInput input, BiFunction<PlanInput, Scenario, PlanResult> planner, Supplier<PlanResult> change) {
        this.input = input;
        this.planner = planner;
        this.change = change;
        facts = new PlanningContext(input.asItRuns(), null);
    }

    /** The plan that is due, or what must be known or done first. */
    public Recommendation find() {
        List<Refusal> first = PlanPreconditions.refusals(PlanPreconditions.Purpose.ANY, facts);
        if (facts.snapshot.ungrouped()
                && first.stream().anyMatch(r -> r.reason() == Reason.OTHER_CLUSTER)
                && change.get() instanceof PlanResult.Refused refused) {
            return refused; // a server that runs alone is to become part of a cluster
        }
        if (!first.isEmpty()) {
            return new PlanResult.Refused(first);
        }
        if (facts.snapshot.streams().stream().anyMatch(s -> s.ahead().isPresent())) {
            return of("A copy has messages that the leader of its stream lacks.", new Scenario.Refill());
        }
        // without a leader, those that the topology does not have any more are missed as well
        List<ServerName> undeclared =
                facts.leader() != null || facts.sharesMetaGroup() ? List.of() : facts.silentMembers();
        List<ServerName> away = Stream.concat(voters().filter(n -> !facts.runs(n) && member(n)), undeclared.stream())
                .distinct()
                .sorted()
                .toList();
        if (!away.isEmpty()) {
            return away(away);
        }
        if (facts.sharesMetaGroup() && !facts.quorate()) {
            return new PlanResult.Refused(List.of(partners()));
        }
        if (facts.leader() == null && facts.cluster().hasMetaGroup() && !facts.snapshot.ungrouped()) {
            return new PlanResult.Refused(List.of(Refusal.of(Reason.NO_LEADER, """
                    The meta group has no leader, although enough members answer.

                    Look again in 20 s. If it has none then, look at the logs of the servers, and at the links between
                    them.""")));
        }
        if (facts.streams().stream()
                        .anyMatch(f -> f.stream().now().leader() != null
                                && f.stream().members().size() < f.replicas())
                && plan(new Scenario.Fallback(List.of(), false)) instanceof PlanResult.Planned filled) {
            return new Recommendation.Made(
                    "Streams lack replicas although other servers have their tags, and no server takes the free places by"
                            + " itself.",
                    filled.plan());
        }
        List<ServerName> gone = voters().filter(this::givenUp).toList();
        List<ServerName> young = gone.stream()
                .filter(n -> !member(n)
                        && facts.snapshot.server(n).filter(ServerState::young).isPresent())
                .toList();
        if (!young.isEmpty()) {
            return new PlanResult.Refused(List.of(Refusal.of(Reason.MEMBERS_UNCLEAR, """
                    %s [runs|run] for less than a minute, and the meta group does not count [it|them] yet.

                    If a recovery gave %s up, stop [it|them] now: [it deletes what only its disk holds|they delete what only their
                    disks hold]. If [it is|they are] new, look again in 20 s.""", young, young)));
        }
        int strangers = facts.census.strangers().size();
        // a renamed server may keep its address, to which the others have routes
        boolean alike = gone.size() <= strangers
                && facts.snapshot.meta().size() >= facts.declared().size();
        boolean renamed = strangers > 0 && (alike || settings().isEmpty());
        if (!gone.isEmpty() && !renamed) {
            return back(gone);
        }
        Recommendation changed = change();
        List<ServerName> absent =
                voters().filter(n -> !facts.runs(n) && !member(n)).toList();
        // the topology before tells it where the routes do not, as in a lab with other ports
        return changed instanceof PlanResult.Refused
                        && !absent.isEmpty()
                        && !renamed
                        && back(absent) instanceof Recommendation.Made back
                ? back
                : changed;
    }

    /** The servers of this cluster answer, and too few of those that vote with them. */
    private Refusal partners() {
        List<ServerName> silent = facts.silentMembers();
        String them = silent.isEmpty()
                ? "SERVER,SERVER"
                : ShellWord.of(FailureScope.named(silent).text());
        int voters = facts.snapshot.voters().size();
        int size = facts.snapshot.meta().size();
        return Refusal.of(Reason.SURVIVORS_MISSING, """
                All servers of this cluster answer. But it shares its meta group with connected clusters, and only %s of all %s
                members answer. Streams go on; until more members answer, none can be created, changed or moved.

                Start the servers of the other clusters, or repair the gateways. If servers there are gone for good, name all of
                them: `stretchc plan --lost %s`.""", voters, size, them);
    }

    /** The plan for servers and sites that are gone for good. */
    public PlanResult lost(SiteName who) {
        PlanResult result = without(who);
        List<String> renamed =
                ReplacementResolver.of(input.topology(), input.snapshot()).notes();
        return result instanceof PlanResult.Refused refused && !renamed.isEmpty()
                ? new PlanResult.Refused(List.of(new Refusal(
                        refused.reasons().get(0).reason(),
                        "The topology does not have the names under which servers ran.",
                        String.join(" ", renamed) + " Then plan again.")))
                : result;
    }

    private PlanResult without(SiteName who) {
        List<String> parts = FailureScope.parts(who);
        if (parts.size() == 1
                && facts.leader() != null
                && voters().anyMatch(n -> n.text().equals(who.text()))) {
            PlanResult replaced = plan(new Scenario.Replace(new ServerName(who.text()), null));
            if (replaced instanceof PlanResult.Planned) {
                return replaced;
            }
        }
        return plan(new Scenario.Recover(who));
    }

    /** The plan for servers and sites that will come back with their disks. */
    public PlanResult away(SiteName who) {
        return facts.leader() == null ? plan(new Scenario.Bridge(who)) : plan(new Scenario.Return(who));
    }

    /** Members that do not answer: only a person knows whether they come back. */
    private Recommendation away(List<ServerName> away) {
        for (ServerName server : away) {
            List<ServerName> by = facts.replacements(server);
            if (!by.isEmpty()) {
                String why = Messages.text("%s runs as the replacement of `%s`, which is still a member.", by, server);
                return of(why, new Scenario.Replace(server, null));
            }
        }
        if (facts.leader() != null && sites(away).isEmpty()) {
            PlanResult elsewhere = plan(new Scenario.Fallback(List.of(), false));
            if (elsewhere instanceof PlanResult.Planned planned) {
                return new Recommendation.Made(
                        "Streams lack the replicas that " + Messages.all(away, " has", " have")
                                + ", and get them elsewhere. For a short maintenance, just start the server again.",
                        planned.plan());
            }
        }
        var lost = new TreeSet<>(away);
        sites(away)
                .forEach(site -> lost.removeIf(n -> input.joined(site).topology().backbone().voters().stream()
                        .noneMatch(v -> v.name().equals(n)))); // servers that never joined are not lost
        lost.addAll(facts.standIns()); // these names were called lost before
        if (!facts.sharesMetaGroup()) {
            lost.addAll(facts.silentMembers()); // also those that the topology does not have any more
        }
        SiteName who = together(lost);
        PlanResult gone = lost(who);
        PlanResult back = away(who);
        if (!(gone instanceof PlanResult.Refused refused && back instanceof PlanResult.Refused)) {
            return new Recommendation.Asked(who, gone, back);
        }
        // a stand-in that stopped needs no other one: the servers themselves take their places
        return !facts.standIns().isEmpty()
                        && !sites(lost).isEmpty()
                        && back(List.copyOf(lost)) instanceof Recommendation.Made made
                ? made
                : refused;
    }

    /** Servers that were given up come back. */
    private Recommendation back(List<ServerName> gone) {
        String why = Messages.text("""
                %s [was|were] given up. The others go on without [it|them]. This plan is for the moment when the machines are there
                again. Do not start their old servers before: an old disk may have the last copy of a message.""", gone);
        if (facts.streams().stream().anyMatch(StreamAssessment::minority)) {
            String unfinished = Messages.text("""
                    The recovery without %s has not come to its end: streams still lack a majority.""", gone);
            Recommendation rest = of(unfinished, new Scenario.Recover(together(gone)));
            if (rest instanceof Recommendation.Made) {
                return rest;
            }
        }
        var ways = new ArrayList<Scenario>();
        List<SiteName> whole = sites(gone);
        gone.stream().map(facts::siteOf).distinct().map(SiteName::new).forEach(site -> {
            ways.add(new Scenario.Restore(site));
            if (whole.contains(site)) {
                ways.add(new Scenario.Restore(site, true));
            }
        });
        ways.add(new Scenario.Readmit(gone, false));
        ways.add(new Scenario.Restore(FailureScope.named(gone), true));
        return of(why, ways.toArray(Scenario[]::new));
    }

    /** Every server answers, or is new. */
    private Recommendation change() {
        boolean evacuated = !facts.snapshot.evacuated(facts.cluster()).isEmpty();
        String why = evacuated
                ? "Servers are relieved for a maintenance. When it is over, everything comes back: "
                : "The cluster is not what the topology declares. To be done: ";
        if (facts.rescued() || (!facts.runningGuests().isEmpty() && !evacuated)) {
            Recommendation back = of(
                    "Reserves still run, and every site answers.",
                    input.topology().source().sites().stream()
                            .map(Site::name)
                            .filter(s -> facts.runningGuests().stream()
                                    .noneMatch(g -> facts.siteOf(g).equals(s.text())))
                            .map(Scenario.Return::new)
                            .toArray(Scenario[]::new));
            if (back instanceof Recommendation.Made) {
                return back;
            }
        }
        PlanResult result = change.get();
        if (result instanceof PlanResult.Planned planned) {
            return new Recommendation.Made(why + steps(planned.plan()) + ".", planned.plan());
        }
        if (isRefusedFor(result, Set.of(Reason.CHANGE))) {
            return result; // no other plan makes that change possible
        }
        String differs = "The cluster is not what the topology declares.";
        Recommendation other = isRefusedFor(result, Set.of(Reason.NOWHERE_TO_GO, Reason.NO_ROOM, Reason.VERSIONS))
                ? of(differs, new Scenario.Purge()) // a plan that only moves leaders would hide the refusal
                : of(differs, new Scenario.Purge(), new Scenario.Home());
        if (other instanceof Recommendation.Made) {
            return other;
        }
        Optional<ServerVersion> release = release();
        if (release.isPresent()) {
            return of("Not all servers run nats-server " + release.get() + ".", new Upgrade(release.get(), false));
        }
        return result;
    }

    private static boolean isRefusedFor(PlanResult result, Set<Reason> reasons) {
        return result instanceof PlanResult.Refused refused
                && refused.reasons().stream().map(Refusal::reason).anyMatch(reasons::contains);
    }

    /** The steps that change something, by their names. */
    private static String steps(Plan plan) {
        List<StepId> all = plan.steps().stream()
                .filter(s -> !s.action().is(WAITS))
                .map(Step::id)
                .filter(id -> !id.text().equals("census"))
                .toList();
        return Messages.all(all.stream().limit(3).toList())
                + (all.size() > 3 ? " and " + (all.size() - 3) + " more" : "");
    }

    /** The release that the topology declares, or that of an upgrade that has begun; empty if all servers run it. */
    private Optional<ServerVersion> release() {
        ServerVersion declared = facts.cluster().version();
        List<ServerVersion> running = facts.releases();
        if (running.isEmpty()) {
            return Optional.empty(); // all servers lack the JetStream that the topology gives them
        }
        ServerVersion newest = running.get(running.size() - 1);
        ServerVersion wanted = declared != null && Upgrades.isUpgrade(newest, declared) ? declared : newest;
        return running.equals(List.of(wanted)) ? Optional.empty() : Optional.of(wanted);
    }

    /** The first of these scenarios for which there is a plan. */
    private Recommendation of(String why, Scenario... ways) {
        List<Refusal> refusals = List.of();
        String idle = "";
        for (Scenario way : ways) {
            PlanResult result = plan(way);
            if (result instanceof PlanResult.Planned planned) {
                return new Recommendation.Made(why, planned.plan());
            }
            if (result instanceof PlanResult.Refused refused) {
                refusals = refused.reasons();
            }
            if (result instanceof PlanResult.NothingToDo nothing && idle.isEmpty()) {
                idle = nothing.why();
            }
        }
        return refusals.isEmpty() ? new PlanResult.NothingToDo(idle) : new PlanResult.Refused(refusals);
    }

    private PlanResult plan(Scenario scenario) {
        return planner.apply(input.about(scenario.site()), scenario);
    }

    private Stream<ServerName> voters() {
        return facts.declared().stream().sorted();
    }

    private boolean member(ServerName server) {
        return facts.snapshot.meta().mayCount(server);
    }

    /** Returns whether a server was removed from the meta group, and is not just new in the topology. */
    private boolean givenUp(ServerName server) {
        return facts.standIns().contains(server) || (!member(server) && (facts.runs(server) || known(server)));
    }

    /** Returns whether servers that run have a route to it. A server that is new in the topology is in no configuration yet. */
    private boolean known(ServerName server) {
        List<String> settings = settings();
        // routes are reported with a scheme: nats://us_1:6222
        String address = facts.model(server).map(m -> "/" + m.route() + '"').orElse("\"\"");
        return settings.isEmpty() || settings.stream().anyMatch(s -> s.contains(address));
    }

    /** The settings that the servers report; older snapshots have none. */
    private List<String> settings() {
        return facts.snapshot.members().stream()
                .flatMap(s -> Stream.ofNullable(s.now().settings()))
                .toList();
    }

    /** The sites of which every server is among these. */
    private List<SiteName> sites(Collection<ServerName> servers) {
        return facts.topology.sites().stream()
                .filter(s -> !facts.declared(s).isEmpty() && servers.containsAll(facts.declared(s)))
                .map(Site::name)
                .toList();
    }

    /** Servers as one name, in which a whole site has its own. */
    private SiteName together(Collection<ServerName> servers) {
        List<SiteName> whole = sites(servers);
        return FailureScope.named(Stream.concat(
                        whole.stream(),
                        servers.stream()
                                .filter(n ->
                                        whole.stream().noneMatch(s -> s.text().equals(facts.siteOf(n)))))
                .toList());
    }
}
