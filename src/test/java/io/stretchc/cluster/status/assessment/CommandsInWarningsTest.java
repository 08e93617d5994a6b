package io.stretchc.cluster.status.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.UnreachableServerFixtures;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.StreamId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands that the warnings of a plan suggest for later. The simulator applies the plan, and each command must
 * then plan what its warning promises.
 */
final class CommandsInWarningsTest {
    private static final String PLAN_FILE = "plan.yaml";

    private final SnapshotCommands cli;

    CommandsInWarningsTest(@TempDir Path directory) {
        cli = new SnapshotCommands(directory);
    }

    /** A plan that the command line has created, and the simulated cluster after it. */
    private record Applied(Plan plan, World world) {}

    @Test
    void commandAfterATemporaryFailoverRemovesTheArbiters() throws IOException {
        World outage = LostSite.world("2.10.27");
        Applied failover = apply(LostSite.TEXT, outage, Stretchc.plan("--unavailable", "us"));
        World returned = UnreachableServerFixtures.revived(failover.world(), "us_1", "us_2", "us_3");

        Applied rejoin = apply(LostSite.TEXT, returned, onlyCommandOf(failover));

        assertThat(failover.world().meta().peers()).isNotEqualTo(outage.meta().peers());
        assertThat(rejoin.world().meta().peers()).isEqualTo(outage.meta().peers());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.3"})
    void commandsAfterAFallbackMoveTheStreamsBackOrRemoveTheServer(String version) throws IOException {
        String topology = UnreachableServerFixtures.text("[us, emea]").replace("2.10.27", version);
        World outage = UnreachableServerFixtures.world(version, "us_2");
        Applied fallback = apply(topology, outage, Stretchc.plan());
        List<Stretchc> commands = commandsOf(fallback);
        assertThat(commands).as("commands in %s", fallback.plan().warnings()).hasSize(2);

        Applied moveBack =
                apply(topology, UnreachableServerFixtures.revived(fallback.world(), "us_2"), commands.get(0));
        Applied removal = apply(topology, fallback.world(), commands.get(1));

        assertThat(replicasOf(fallback.world())).isNotEqualTo(replicasOf(outage));
        assertThat(replicasOf(moveBack.world())).isEqualTo(replicasOf(outage));
        assertThat(removal.world().meta().peers()).doesNotContain(new ServerName("us_2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.3"})
    void commandAfterADrainMovesTheStreamsBack(String version) throws IOException {
        String topology = LostSite.TEXT.replace("2.10.27", version);
        World healthy = World.of(LostSite.beforeLoss(version).snapshot(), LostSite.RICH);
        Applied drain = apply(topology, healthy, Stretchc.plan("--drain", "us"));

        Applied moveBack = apply(topology, drain.world(), onlyCommandOf(drain));

        assertThat(replicasOf(drain.world())).isNotEqualTo(replicasOf(healthy));
        assertThat(replicasOf(moveBack.world())).isEqualTo(replicasOf(healthy));
    }

    private Applied apply(String topology, World world, Stretchc command) throws IOException {
        ResolvedTopology resolved = Topologies.resolve(topology);
        cli.write(topology, AfterRecovery.withDeclaredSettings(resolved, AfterRecovery.observeLater(world)));
        cli.assertSucceeds(command.withOutputFile(PLAN_FILE));
        Plan plan = takePlan();
        World after = AfterRecovery.after(PlannedScenario.counting(world, resolved), plan);
        return new Applied(plan, AfterRecovery.withInitialProcessIds(after));
    }

    /** Deletes the file, so that it cannot pass for the result of the next command. */
    private Plan takePlan() throws IOException {
        try (InputStream in =
                Files.newInputStream(cli.directory().resolve(PLAN_FILE), StandardOpenOption.DELETE_ON_CLOSE)) {
            return ((PlanCodec.Reading.Good) new PlanCodec().read(in, Integer.MAX_VALUE)).plan();
        }
    }

    private static Stretchc onlyCommandOf(Applied applied) {
        List<Stretchc> commands = commandsOf(applied);
        assertThat(commands).as("commands in %s", applied.plan().warnings()).hasSize(1);
        return commands.get(0);
    }

    private static List<Stretchc> commandsOf(Applied applied) {
        return applied.plan().warnings().stream()
                .flatMap(warning -> SnapshotCommands.commandsInTemplate(warning).stream())
                .distinct()
                .toList();
    }

    /** Returns the servers of the declared stream. */
    private static Set<ServerName> replicasOf(World world) {
        return Objects.requireNonNull(world.streams().get(new StreamId("APP", "foo")))
                .peers()
                .keySet();
    }
}
