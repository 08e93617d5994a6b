package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.simulate.ActionEffects;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.simulate.SnapshotProjection;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.simulate.Worlds;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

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
        long known = s.live().replicas().stream()
                .mapToLong(StreamState.Replica::lastSequence)
                .filter(n -> n != StreamGroup.Replica.UNKNOWN.lastSequence())
                .max()
                .orElse(1);
        List<StreamState.Replica> copies = s.live().replicas().stream()
                .map(c -> copy(c.server(), Math.min(known, c.lastSequence())))
                .toList();
        return new StreamState(
                s.account(),
                s.name(),
                config,
                s.members(),
                s.consumers(),
                new StreamState.Live(s.live().leader(), copies));
    }

    private static StreamState.Replica copy(ServerName server, long last) {
        return new StreamState.Replica(server, last, last * 10, last == 0 ? 0 : 1, last);
    }

    /** Gives the declared streams their declared settings, which a world does not model. */
    public static ClusterSnapshot withDeclaredSettings(ResolvedTopology topology, ClusterSnapshot s) {
        return new ClusterSnapshot(
                s.cluster(),
                s.domain(),
                s.servers(),
                s.meta(),
                s.streams().stream().map(x -> withDeclaredSettings(topology, x)).toList(),
                s.gaps());
    }

    private static StreamState withDeclaredSettings(ResolvedTopology topology, StreamState s) {
        StreamConfig current = s.config();
        var config = new StreamConfig(
                current.replicas(),
                current.placementCluster(),
                current.placementTags(),
                current.subjects(),
                current.storage(),
                current.retention(),
                topology.source().streams().stream()
                        .filter(d -> d.account().text().equals(s.account())
                                && d.name().text().equals(s.name()))
                        .map(d -> StreamRequest.of(d, current.placementTags()))
                        .findFirst()
                        .orElse(current.json()));
        return new StreamState(s.account(), s.name(), config, s.members(), s.consumers(), s.live());
    }

    /** Resets the process ids, so that the next plan can restart servers: a start always gives the same new id. */
    public static World withInitialProcessIds(World world) {
        List<Node> nodes = world.nodes().values().stream()
                .map(n -> new Node(
                        n.name(),
                        n.site(),
                        n.version(),
                        n.tags(),
                        n.role(),
                        n.state(),
                        "N" + n.name(),
                        n.configLoadTime()))
                .toList();
        var byName = new TreeMap<ServerName, Node>();
        nodes.forEach(n -> byName.put(n.name(), n));
        return Worlds.world(
                world.uniquePrefix(),
                byName,
                world.standbys(),
                world.meta(),
                world.streams(),
                world.unreachableSites(),
                world.attested(),
                world.removed());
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
                        new Member.Live(m.keepsUp(), !m.keepsUp(), 0, m.live().sinceLastContact())))
                .toList();
        return new ClusterSnapshot(
                s.cluster(),
                s.domain(),
                s.servers(),
                new MetaGroup(s.meta().size(), members, s.meta().live()),
                s.streams(),
                s.gaps());
    }
}
