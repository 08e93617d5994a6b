package io.stretchc;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.PlannedEnd;
import io.stretchc.recovery.run.SimulatedCluster;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import io.stretchc.render.PlanView;
import io.stretchc.render.TextPlan;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A program that uses stretchc as a library: values and interfaces, from the text of a topology to an applied plan. */
class EmbeddingTest {
    private static final SiteName US = new SiteName("us");

    @Test
    void embeddingProgramCanValidateCompilePlanRenderAndApply() throws Exception {
        // Validate and compile the topology.
        CheckedTopology checked =
                CheckedTopology.of(Topologies::schema, "topology.yaml", Topologies.STRETCH + "# a comment\n", null);
        assertThat(checked.diagnostics()).noneMatch(finding -> finding.severity() == Severity.ERROR);
        ResolvedTopology topology = Objects.requireNonNull(checked.topology());
        assertThat(new ConfigCompiler(Topologies.templates()).compile(topology))
                .extracting(ConfigFile::path)
                .contains("STRETCH/servers/emea_1.conf");

        // Plan from a snapshot, and verify the plan in the simulator.
        ClusterSnapshot seen = stored(LostSite.of("2.10.27").snapshot());
        PlanResult result = Planner.plan(
                new PlanInput(
                        topology,
                        new Plan.Source("topology.yaml", checked.hash()),
                        seen,
                        new SnapshotCodec().fingerprint(seen),
                        null),
                new Scenario.Recover(US));
        Plan plan = ((PlanResult.Planned) result).plan();
        assertThat(Simulator.prove(World.of(seen, topology), plan).holds()).isTrue();

        // Render the plan.
        String id = new PlanCodec().id(plan);
        assertThat(TextPlan.render(new PlanView(plan, id, "plan.yaml"))).contains(id, "remove-us_1");

        // Apply the plan through interfaces that the program implements.
        var cluster = new SimulatedCluster(World.of(seen, topology));
        var setup = new Engine.Setup(
                plan,
                topology,
                cluster,
                cluster.driver,
                cluster.journal::add,
                cluster,
                progress -> {},
                new PlannedEnd(topology, plan),
                new Consent("id", "somebody", new TreeMap<>(), Consent.Copies.MADE),
                32,
                Long.MAX_VALUE);
        assertThat(new Engine(setup, Progress.of(List.of()), Runnable::run).run(null))
                .isInstanceOf(Engine.End.Finished.class);
        assertThat(Progress.of(cluster.journal).finished().orElseThrow().broken())
                .isEmpty();
    }

    private static ClusterSnapshot stored(ClusterSnapshot snapshot) throws IOException {
        var file = new ByteArrayOutputStream();
        new SnapshotCodec().write(snapshot, file);
        SnapshotCodec.Reading reading = new SnapshotCodec().read(new ByteArrayInputStream(file.toByteArray()), 1 << 20);
        return ((SnapshotCodec.Reading.Good) reading).snapshot();
    }
}
