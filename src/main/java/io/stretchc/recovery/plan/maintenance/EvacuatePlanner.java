package io.stretchc.recovery.plan.maintenance;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.QuorumChoice;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.release.Quorum;
import io.stretchc.release.Technique;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Plans how servers of a healthy cluster are relieved, so that all of them can be stopped at once. They stay members and keep
 * their stores. Arbiters join while the meta group would lack its quorum without them. A stream leaves them if it would lack
 * its own quorum; otherwise only its leader does, which copies nothing.
 */
public final class EvacuatePlanner extends AbstractScenarioPlanner {
    private final List<ServerName> off;
    private List<ServerModel> arbiters = List.of();
    private final List<Runnable> streams = new ArrayList<>();
    private final List<Runnable> leaders = new ArrayList<>();
    private final List<StreamAssessment> moved = new ArrayList<>();
    private final List<String> left = new ArrayList<>();

    public EvacuatePlanner(PlanningContext facts, Scenario scenario) {
        super(facts, scenario, ReturningServers.NONE, new TreeMap<>());
        off = facts.filterReachable(scenario.servers());
        facts.reachableServers.forEach((name, state) -> natives.put(name, state.tags()));
        natives.keySet().removeAll(off);
    }

    @Override
    public void decide() {
        arbiters = arbiters();
        facts.streams().forEach(this::stream);
    }

    @Override
    public PlanResult way() {
        steps.census(facts.reachableServers.keySet());
        join(arbiters, "With its vote, the meta group keeps its quorum while the servers are stopped.");
        off.forEach(steps::close);
        streams.forEach(Runnable::run);
        leaders.forEach(Runnable::run);
        steps.moveMetaLeader(facts.preferredLeaders(natives.keySet()), "lead-meta")
                .because("A server that is to be stopped must not lead.");
        warn("""
                When this plan is done, `stretchc ok-to-stop` says whether the servers can be stopped. When they run again, `stretchc
                plan TOPOLOGY` brings back leaders, and the streams that are then not at their declared placement.""");
        lonely();
        homes.oneWay(moved, "plan failback").ifPresent(warnings::add);
        warnOf("""
                Replicas of %s move to other servers of the same placement, and `stretchc plan TOPOLOGY` leaves them there. If all
                replicas of a stream are then in one site, `stretchc status` says so, and how to spread them.""", left);
        return planned(
                "All servers answer, so everything moves with its quorum, and nothing is lost or copied without need.",
                "No group needs these servers.");
    }

    /** A site that is lost takes its arbiters with it, and some releases need a server in the place of every member. */
    private void lonely() {
        boolean all = EnumSet.of(Technique.NEW_SERVERS, Technique.STAND_INS).contains(Technique.bestOn(facts.version));
        arbiters.stream()
                .filter(a -> all
                        && facts.cluster().reserves(Role.STAND_IN).stream()
                                .noneMatch(r -> r.name().equals(a.name()) && !Objects.equals(r.site(), a.site())))
                .forEach(a -> warn("""
                        If the site `%s` is lost during the maintenance, nats-server %s needs a stand-in for `%s` too, and the
                        topology declares none. To be prepared, add one under `stand_ins` of another site: %s.""", a.site(), facts.version, a.name(), QuorumChoice.declared(a.name())));
    }

    /** The arbiters that must join, so that the meta group has its quorum while the servers are stopped. */
    private List<ServerModel> arbiters() {
        int size = facts.countVotes(facts.metaMembers);
        int left = facts.countVotes(Lists.without(facts.metaMembers, off));
        int more = Technique.ARBITER.serversNeeded(facts.version, size, left);
        List<String> sites = off.stream().map(facts::siteOf).toList();
        List<ServerModel> ready = facts.cluster().reserves(Role.ARBITER).stream()
                .filter(a -> !sites.contains(facts.siteOf(a.name())) && !facts.isReachable(a.name()))
                .limit(more)
                .toList();
        refuse(ready.size() < more, Reason.NOWHERE_TO_GO, """
                Without %s, the meta group has %s of %s members, which is no quorum. It takes %s
                [arbiter|arbiters] in another site, and the topology has %s.

                Declare them (`arbiters` of a site), or stop fewer servers at a time: `stretchc ok-to-stop --max`
                says how many.""", off, left, size, more, ready.size());
        return ready;
    }

    private void stream(StreamAssessment fate) {
        List<ServerName> leaving = off.stream().filter(fate.holders()::contains).toList();
        if (leaving.isEmpty()) {
            return;
        }
        List<String> tags = fate.tags();
        List<ServerName> staying =
                Lists.without(fate.holders(), off).stream().sorted().toList();
        if (fate.replicas() > 2 && staying.size() >= Quorum.of(fate.replicas())) {
            List<ServerName> home = homes.atHome(fate.stream(), staying);
            leaders.add(() -> steps.moveStreamLeader(fate.id(), home.isEmpty() ? staying : home)
                    .because("It keeps its quorum without these servers, and a server that is stopped must not lead."));
            return;
        }
        int others = Lists.without(homes.candidates(tags), fate.holders()).size();
        if (others >= leaving.size() && !tags.isEmpty()) { // else `plan failback` would not know that it must spread it
            left.add(fate.name());
            streams.add(() -> change.leave(fate, leaving, "The stream needs a server that is to be stopped."));
            return;
        }
        Optional<List<String>> refuge =
                homes.refuge(homes.placement(fate.stream()).orElse(null), fate.replicas());
        if (refuge.isEmpty()) {
            refuse(Reason.NOWHERE_TO_GO, """
                    The %s needs %s, and no placement has %s other servers.

                    Stop fewer servers at a time, or give its placement a fallback.""", fate.label(), leaving, fate.replicas());
            return;
        }
        moved.add(fate);
        streams.add(() -> change.move(
                fate,
                refuge.get(),
                "The stream needs servers that are to be stopped, and too few others have its tags."));
    }
}
