package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Technique;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Fixtures for a cluster that has lost the site {@code us}: its states, topologies and plans. */
public final class LostSite {
    public static final String TEXT = Topologies.STRETCH.replace("placements:\n", """
              - { name: emea_5, ports: { client: 4236, cluster: 4256, monitor: 8236 }, dc: nope }
              - { name: emea_6, ports: { client: 4237, cluster: 4257, monitor: 8237 }, dc: nope }
            stand_ins:
              - { for: us_1, ports: { client: 4230, cluster: 4250, monitor: 8230 } }
              - { for: us_2, ports: { client: 4231, cluster: 4251, monitor: 8231 } }
              - { for: us_3, ports: { client: 4232, cluster: 4252, monitor: 8232 } }
        placements:
        """);

    /** The topology with stand-ins and enough arbiters in {@code emea}. */
    public static final ResolvedTopology RICH = Topologies.resolve(TEXT);

    /** Servers of both sites that are lost together. */
    public static final SiteName SCATTERED = new SiteName("emea_1,us_1,us_2");

    /** The topology with a stand-in for each of them, and a placement that the others fill. */
    public static final ResolvedTopology WHOLE = Topologies.resolve(
            withStandInForEmea1(TEXT).replaceFirst("  server_version: .*\n", "").replace("""
                placements:
                """, """
                placements:
                  - { name: ha2, tags: ["ha:2"] }
                """));

    /** The topology in which the servers that are lost together form a site. */
    public static final ResolvedTopology APART = FailureScope.regroupIfKnown(WHOLE, SCATTERED);

    public static final Plan.Source SOURCE = Topologies.source(TEXT);

    private LostSite() {}

    /** Adds a stand-in for {@code emea_1} to the site {@code us} of a topology. */
    public static String withStandInForEmea1(String topology) {
        return topology.replace("""
                      - name: emea
                        dc: 2
                    """, """
                        stand_ins:
                          - { for: emea_1, ports: { client: 4233, cluster: 4253, monitor: 8233 } }
                      - name: emea
                        dc: 2
                    """);
    }

    /** Returns a cluster with streams of every impact, after all servers of {@code us} were killed. */
    public static ClusterFixture of(String version) {
        return beforeLoss(version).killed("us_1", "us_2", "us_3").leaderless();
    }

    /** Returns the cluster of {@link #of} before the loss. */
    public static ClusterFixture beforeLoss(String version) {
        ClusterFixture world = ClusterFixture.healthy();
        var em2 = new ClusterFixture.Stream("emea_2", "emea_3", "us_3");
        em2.placement = List.of("ha:2");
        var usr3 = new ClusterFixture.Stream("us_1", "us_2", "us_3");
        usr3.placement = List.of("dc:1");
        var r1em = new ClusterFixture.Stream("emea_2");
        r1em.replicas = 1;
        r1em.placement = List.of();
        world.with("em2", em2).with("usr3", usr3).with("r1em", r1em);
        WHOLE.backbone().servers().forEach(s -> world.server(s.name().text()).version = version);
        return world;
    }

    /** Returns the lost site with a stream {@code em2} that copies from {@code foo}, which must move. */
    public static ClusterFixture copied(String version) {
        ClusterFixture world = of(version);
        world.stream("em2").more = ",\"sources\":[{\"name\":\"foo\"}]";
        return world;
    }

    /** Servers of both sites killed; each stream has a copy on one of the others. */
    public static ClusterFixture scattered(String version) {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").members.clear();
        world.stream("foo").members.addAll(List.of("emea_1", "us_1", "us_3"));
        var em2 = new ClusterFixture.Stream("emea_2", "emea_3", "us_3");
        em2.placement = List.of("ha:2");
        world.with("em2", em2);
        world.killed("us_1", "us_2", "emea_1").leaderless();
        world.stream("foo").messages.put("us_3", 5L);
        List.of("emea_2", "emea_3", "us_3").forEach(s -> world.server(s).version = version);
        return world;
    }

    /** Returns a loss that leaves too few servers for two five-replica streams, one of which keeps its quorum. */
    static ClusterFixture five(String version) {
        ClusterFixture world = of(version);
        for (String name : List.of("five", "most")) {
            var stream = name.equals("five")
                    ? new ClusterFixture.Stream("us_1", "us_2", "us_3", "emea_2", "emea_3")
                    : new ClusterFixture.Stream("emea_1", "emea_2", "emea_3", "us_1", "us_2");
            stream.replicas = 5;
            stream.placement = List.of();
            world.with(name, stream);
        }
        return world.killed("us_1", "us_2", "us_3").leaderless();
    }

    /** Returns a loss that leaves no replica of the declared stream {@code foo}. */
    static ClusterFixture withoutFoo(String version) {
        ClusterFixture world = of(version);
        world.stream("foo").members.clear();
        world.stream("foo").members.addAll(List.of("us_1", "us_2", "us_3"));
        world.stream("foo").messages.clear();
        return world;
    }

    /** Returns the cluster of {@link #of} as a state of the simulator. */
    public static io.stretchc.recovery.simulate.World world(String version) {
        return World.of(of(version).snapshot(), RICH);
    }

    public static PlanResult result(
            ClusterFixture world, ResolvedTopology topology, Scenario scenario, @Nullable Technique technique) {
        return Planner.plan(new PlanInput(topology, SOURCE, world.snapshot(), "sha256:s", technique), scenario);
    }

    /** A backup of {@code usr3}, of which no copy is left. */
    public static final Backup BACKUP =
            new Backup("monday/APP/usr3", "a".repeat(64), "2026-01-02T03:04:05Z", 1000, 3, 40, 44);

    /** The recovery with a backup at hand. */
    public static Plan recoverFromBackup(String version) {
        return planned(recover(version, Map.of(new StreamId("APP", "usr3"), BACKUP)));
    }

    public static PlanResult recover(String version, Map<StreamId, Backup> kept) {
        return recover(of(version).snapshot(), kept);
    }

    public static PlanResult recover(ClusterSnapshot seen, Map<StreamId, Backup> kept) {
        return Planner.plan(
                new PlanInput(RICH, SOURCE, seen, "sha256:s", null, new TreeMap<>(kept), List.of()),
                new Scenario.Recover(new SiteName("us")));
    }

    public static Plan recover(String version) {
        return planned(result(of(version), RICH, new Scenario.Recover(new SiteName("us")), null));
    }

    /** Plans a recovery with many more streams, each with one surviving replica and 1 MB larger than the last. */
    public static Plan recoverMany(int streams, String version) {
        ClusterFixture world = of(version);
        for (int i = 0; i < streams; i++) {
            var stream = new ClusterFixture.Stream("emea_" + (i % 3 + 1), "us_1", "us_2");
            stream.leader = null;
            stream.messages.clear();
            stream.messages.put("emea_" + (i % 3 + 1), 100_000L * i);
            world.with("s" + i, stream);
        }
        return planned(result(world, RICH, new Scenario.Recover(new SiteName("us")), null));
    }

    /** The plan that was made; `apply` can read it. */
    public static Plan planned(PlanResult result) {
        assertThat(result).isInstanceOf(PlanResult.Planned.class);
        Plan plan = ((PlanResult.Planned) result).plan();
        byte[] file = new PlanCodec().yaml(plan).getBytes(StandardCharsets.UTF_8);
        try {
            assertThat(new PlanCodec().read(new ByteArrayInputStream(file), file.length + 1))
                    .isInstanceOfSatisfying(
                            PlanCodec.Reading.Good.class,
                            good -> assertThat(good.plan()).isEqualTo(plan));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return plan;
    }

    public static List<Refusal> refused(PlanResult result) {
        assertThat(result).isInstanceOf(PlanResult.Refused.class);
        return ((PlanResult.Refused) result).reasons();
    }

    /** Returns the only refusal of a result, which must have this reason. */
    public static Refusal refusedFor(Refusal.Reason reason, PlanResult result) {
        List<Refusal> refusals = refused(result);
        assertThat(refusals).extracting(Refusal::reason).containsExactly(reason);
        return refusals.get(0);
    }

    /** Returns why a result has nothing to do, and fails for any other result. */
    public static String nothingToDo(PlanResult result) {
        assertThat(result).isInstanceOf(PlanResult.NothingToDo.class);
        return ((PlanResult.NothingToDo) result).why();
    }

    public static List<String> ids(Plan plan) {
        return plan.steps().stream().map(s -> s.id().text()).toList();
    }

    /** A change of the whole cluster, in which these servers reload or restart. */
    public static Scenario.Converge change(List<ServerName> reload, List<ServerName> restart) {
        return new Scenario.Converge(reload, restart, List.of(), List.of(), List.of(), List.of(), List.of());
    }
}
