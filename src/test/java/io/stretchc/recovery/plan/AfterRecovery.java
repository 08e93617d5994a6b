package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.simulate.ActionEffects;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.simulate.SnapshotProjection;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Objects;

/** Fixtures for a simulated cluster to which a plan was applied, and for its snapshots. */
public final class AfterRecovery {
    private AfterRecovery() {}

    /** After the recovery of {@link LostSite}. */
    public static World recovered(String version) {
        return after(LostSite.world(version), LostSite.recover(version));
    }

    /** After {@link LostSite} was bridged. */
    public static World bridged(String version) {
        return after(
                LostSite.world(version),
                LostSite.planned(LostSite.result(
                        LostSite.of(version), LostSite.RICH, new Scenario.Bridge(new SiteName("us")), null)));
    }

    /** The world after all steps of a plan. */
    public static World after(World start, Plan plan) {
        World world = start;
        for (Step step : plan.steps()) {
            world = after(world, step.action());
        }
        return world;
    }

    public static World after(World start, Action action) {
        Outcome outcome = ActionEffects.apply(action, start);
        assertThat(outcome.isSuccess()).as("%s: %s", action, outcome).isTrue();
        return outcome.world();
    }

    /** What is planned for the site in such a world. */
    public static PlanResult result(World world, Scenario scenario) {
        return Planner.plan(new PlanInput(LostSite.RICH, LostSite.SOURCE, observe(world), "sha256:s", null), scenario);
    }

    public static Plan restore(String version) {
        return LostSite.planned(result(recovered(version), new Scenario.Restore(new SiteName("us"))));
    }

    public static Plan returnPlan(String version) {
        return LostSite.planned(result(bridged(version), new Scenario.Return(new SiteName("us"))));
    }

    public static ClusterSnapshot observe(World world) {
        ClusterSnapshot s = SnapshotProjection.of(world, "STRETCH");
        List<StreamState> streams = s.streams().stream()
                .map(st ->
                        filled(st, Objects.requireNonNull(world.streams().get(new StreamId(st.account(), st.name())))))
                .toList();
        return new ClusterSnapshot(s.cluster(), s.domain(), s.servers(), s.meta(), streams, s.gaps());
    }

    /** The stream with what a world does not show: subjects, bytes, and a configuration that only servers away have. */
    private static StreamState filled(StreamState s, StreamGroup of) {
        var config = new StreamConfig(
                of.replicas(),
                null,
                of.tags(),
                List.of(s.name() + ".>"),
                "file",
                "limits",
                "{\"name\":\"" + s.name() + "\"}");
        // a member that comes back has what it had, as far as a plan could know
        long known = s.now().replicas().stream()
                .mapToLong(StreamState.Replica::lastSequence)
                .filter(n -> n != StreamGroup.Replica.UNKNOWN.lastSequence())
                .max()
                .orElse(1);
        List<StreamState.Replica> copies = s.now().replicas().stream()
                .map(c -> copy(c.server(), Math.min(known, c.lastSequence())))
                .toList();
        return new StreamState(
                s.account(),
                s.name(),
                config,
                s.members(),
                s.consumers(),
                new StreamState.Now(s.now().leader(), copies));
    }

    private static StreamState.Replica copy(ServerName server, long last) {
        return new StreamState.Replica(server, last, last * 10, last == 0 ? 0 : 1, last);
    }

    /** Returns a snapshot taken minutes later, when the meta leader has marked dead servers as offline. */
    public static ClusterSnapshot observeLater(World world) {
        return observeLater(observe(world));
    }

    /** Marks the dead servers of a snapshot as offline, as the meta leader does after some minutes. */
    public static ClusterSnapshot observeLater(ClusterSnapshot s) {
        List<Member> members = s.meta().members().stream()
                .map(m -> new Member(
                        m.name(),
                        m.peer(),
                        new Member.Now(m.keepsUp(), !m.keepsUp(), 0, m.now().sinceLastContact())))
                .toList();
        return new ClusterSnapshot(
                s.cluster(),
                s.domain(),
                s.servers(),
                new MetaGroup(s.meta().size(), members, s.meta().now()),
                s.streams(),
                s.gaps());
    }
}
