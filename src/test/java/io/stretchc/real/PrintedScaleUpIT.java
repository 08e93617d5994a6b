package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ScaleCommands;
import io.stretchc.recovery.plan.context.Lists;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Single replicas grow to three on a version on which several empty ones can elect an empty leader. */
@Tag("long")
@DisabledOnOs(OS.WINDOWS)
final class PrintedScaleUpIT {
    private static final FaultyCluster.Shape SHAPE = new FaultyCluster.Shape("2.12.15", 3, 21_760);
    private static final List<String> SERVERS = List.of("n1", "n2", "n3");

    @Test
    void aPrintedScaleUpRunsOnlyAfterItsBackup(@TempDir Path home) throws Exception {
        assumeTrue(NatsCli.find().isPresent(), "needs the nats CLI");
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.11.17", 3, SHAPE.firstPort()), home)) {
            cluster.createStream("S", "subjects: [s], num_replicas: 1");
            cluster.store("s", 1);
            ClusterSnapshot snapshot = cluster.query("observe").snapshot();
            List<String> commands = ScaleCommands.of(
                            snapshot, snapshot.stream("APP", "S").orElseThrow())
                    .scale(1, 2);
            Path backups = Files.createDirectory(home.resolve("backups"));

            cluster.runAsOwner(
                    NatsCli.find().orElseThrow(),
                    Lists.concat(List.of("mktemp() { echo /dev/null/backup; }"), commands));
            assertThat(cluster.peersOf("S")).hasSize(1);

            assertSucceeds(
                    cluster.runAsOwner(NatsCli.find().orElseThrow(), Lists.concat(List.of("cd " + backups), commands)));
            cluster.awaitCurrent("S");
            assertThat(cluster.peersOf("S")).hasSize(2);
            assertThat(cluster.stretchc("restore-stream", backups.toString(), "--check")
                            .out())
                    .contains("1 message");
        }
    }

    @Test
    void printedCommandsScaleAStreamAndAPlanItsConsumer(@TempDir Path home) throws Exception {
        assumeTrue(NatsCli.find().isPresent(), "needs the nats CLI");
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            cluster.createStream("S", "subjects: [s], num_replicas: 1");
            cluster.createConsumer("S", "follows", "");
            cluster.createConsumer("S", "single", "num_replicas: 1");
            cluster.store("s", 1);
            cluster.store("s", 2);
            cluster.acknowledge(cluster.awaitNext("S", "follows"));
            cluster.acknowledge(cluster.awaitNext("S", "single"));
            List<String> holder = cluster.peersOf("S");
            cluster.moveMetaLeaderTo(holder.get(0));
            ClusterSnapshot snapshot = cluster.query("observe").snapshot();
            List<String> commands = ScaleCommands.of(
                            snapshot, snapshot.stream("APP", "S").orElseThrow())
                    .scale(1, 3);

            assertSucceeds(cluster.runWithSlowServers(
                    Lists.without(SERVERS, holder),
                    () -> cluster.runAsOwner(NatsCli.find().orElseThrow(), commands)));
            cluster.awaitCurrent("S");
            assertThat(cluster.peersOf("S")).isEqualTo(SERVERS);

            cluster.declare("""
                    { name: S, account: APP, subjects: [s], replicas: 3,
                      consumers: [{ name: single, ack_policy: explicit, num_replicas: 3 }] }""");
            assertSucceeds(cluster.plan());
            assertThat(cluster.lastPlan().steps())
                    .flatMap(step -> step.action().consumerAction().stream()
                            .flatMap(edit -> edit.changes().stream())
                            .map(change -> change.after())
                            .toList())
                    .containsExactly("2", "3");
            assertSucceeds(cluster.applyLastPlan());

            assertThat(cluster.findUnreadable("S", 2)).isEmpty();
            assertThat(List.of("follows", "single")).allSatisfy(consumer -> {
                assertThat(cluster.peersOf("S", consumer)).isEqualTo(SERVERS);
                assertThat(cluster.awaitNext("S", consumer).metaData().streamSequence())
                        .isEqualTo(2);
            });
        }
    }
}
