package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertRefused;
import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.topology.ServerName;
import io.stretchc.real.FaultyCluster.Shape;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A replica loses a block of old messages, and clients keep writing. Results are judged by what clients can read. */
@DisabledOnOs(OS.WINDOWS)
@Tag("failover")
final class DamagedReplicaIT {

    private static final int FIRST_PORT = 20_900;

    /** Enough for three blocks of 8 MB. */
    private static final int OLD_MESSAGES = 180;

    private static final int OLD_MESSAGE_BYTES = 100_000;
    private static final String STREAM = "LEDGER";

    private enum Kind {
        LOG("", ""),
        BUCKET("max_msgs_per_subject: 1, ", ""),
        WORK_QUEUE("retention: workqueue, ", "filter_subject: ledger.live");

        final String streamSettings;
        final String workerSettings;

        Kind(String streamSettings, String workerSettings) {
            this.streamSettings = streamSettings;
            this.workerSettings = workerSettings;
        }
    }

    private enum Operation {
        REPAIR,
        SCALE_DOWN,
        MOVE,
        DRAIN,
        RESTART,
        LOSE_SERVER
    }

    @TempDir
    Path home;

    @Test
    void damageIsReportedUnderLoadAndRepairedWithItsConsumers() throws Exception {
        try (var cluster = new FaultyCluster(new Shape("2.12.15", 3, FIRST_PORT), home)) {
            fill(cluster, Kind.LOG);
            cluster.createConsumer(STREAM, "single", "num_replicas: 1");
            cluster.createConsumer(STREAM, "triple", "num_replicas: 3");
            for (int i = 0; i < 20; i++) {
                cluster.acknowledge(cluster.next(STREAM, "single").orElseThrow());
            }
            String victim =
                    consumerInfo(cluster, "single").at("/cluster/leader").asText();
            cluster.deleteBlock(victim, STREAM, 2);
            cluster.makeLeader(STREAM, victim);
            startApplications(cluster, Kind.LOG);

            CommandRun status = cluster.query("status", "--format", "json");
            assertThat(status.json().path("troubles").findValuesAsText("reason"))
                    .as("%s", status)
                    .containsExactly("copies_differ");
            CommandRun backup =
                    cluster.query("backup", "--out", home.resolve("backup").toString());
            assertThat(backup.code()).as("%s", backup).isEqualTo(3);
            assertThat(home.resolve("backup/APP/" + STREAM)).doesNotExist();

            cluster.declare("{ name: NEW, account: APP, subjects: [new], replicas: 3 }");
            CommandRun planned = cluster.plan();
            assertSucceeds(planned);
            List<Plan> stages = cluster.lastPlans();
            assertThat(stages).extracting(stage -> stage.scenario().word()).containsExactly("refill", "converge");
            assertThat(stages.get(0).consumers()).isEmpty();
            assertThat(stages.get(0).losses()).allMatch(loss -> loss.impact().keepsAllMessages());
            assertSucceeds(cluster.applyLastPlan());
            assertSucceeds(cluster.applyLastPlan()); // as a retried job would

            assertThat(cluster.plan("--detailed-exitcode").code()).isZero();
            assertSucceeds(cluster.query("verify"));
            assertThat(cluster.findUnreadable(STREAM, OLD_MESSAGES)).isEmpty();
            assertThat(consumerInfo(cluster, "single")
                            .at("/ack_floor/stream_seq")
                            .asLong())
                    .isEqualTo(20);
            assertThat(consumerInfo(cluster, "single")
                            .at("/config/num_replicas")
                            .asInt())
                    .isEqualTo(1);
            assertThat(consumerInfo(cluster, "triple")
                            .at("/config/num_replicas")
                            .asInt())
                    .isEqualTo(3);
        }
    }

    @Test
    @Tag("long")
    void damageAfterThePlanStopsApplyAndNoReplicaIsDiscardedUnsaved() throws Exception {
        try (var cluster = new FaultyCluster(new Shape("2.15.4", 3, FIRST_PORT), home)) {
            fill(cluster, Kind.LOG);
            cluster.declare(declaration(Kind.LOG, 1, "left"));
            assertSucceeds(cluster.plan());
            cluster.deleteBlock("n1", STREAM, 1);
            cluster.deleteBlock("n2", STREAM, 2);
            cluster.deleteBlock("n3", STREAM, 2);
            startApplications(cluster, Kind.LOG);

            assertThat(cluster.applyLastPlan().code()).isIn(4, 5);
            assertThat(cluster.peersOf(STREAM)).containsExactly("n1", "n2", "n3");

            assertSucceeds(cluster.plan());
            Plan repair = cluster.lastPlans().get(0);
            assertThat(repair.needsApprovalById()).isTrue();
            assertThat(repair.steps())
                    .anyMatch(step -> step.action().equals(new CopyStores(List.of(new ServerName("n1")))));
        }
    }

    @Test
    @Tag("long")
    void withoutCredentialsOrASpareServerTheDamagedServerRestartsEmpty() throws Exception {
        try (var cluster = new FaultyCluster(new Shape("2.15.4", 3, FIRST_PORT), home)) {
            fill(cluster, Kind.LOG);
            cluster.declare("");
            cluster.deleteBlock("n2", STREAM, 2);
            cluster.makeLeader(STREAM, "n2");
            cluster.withholdAccountCredentials();
            startApplications(cluster, Kind.LOG);

            assertSucceeds(cluster.plan());
            assertThat(cluster.applyLastPlan().err()).contains("Rename that directory");
            Files.move(cluster.storeOf("n2"), home.resolve("n2.kept"));
            cluster.start("n2");
            assertSucceeds(cluster.applyLastPlan());

            assertThat(cluster.findUnreadable(STREAM, OLD_MESSAGES)).isEmpty();
        }
    }

    static Stream<Arguments> sampledSeeds() {
        return Stream.of(Arguments.of("2.10.27", 1), Arguments.of("2.12.15", 2), Arguments.of("2.15.4", 3));
    }

    @ParameterizedTest
    @MethodSource("sampledSeeds")
    @Tag("long")
    void noMessageIsGoneUnlessThePlanListedIt(String version, int seed) throws Exception {
        damageAndOperate(version, seed);
    }

    /** Every operation, with the versions in turn. {@code -Ddamage.seeds=2.12.15:7,2.15.4:8} selects others. */
    static Stream<Arguments> furtherSeeds() {
        String selection = System.getProperty("damage.seeds", "");
        if (!selection.isEmpty()) {
            return Stream.of(selection.split(",", -1))
                    .map(entry -> entry.split(":", -1))
                    .map(parts -> Arguments.of(parts[0], Integer.parseInt(parts[1])));
        }
        List<String> versions = List.of("2.10.27", "2.12.15", "2.15.4");
        int operations = Operation.values().length;
        return IntStream.range(0, operations)
                .mapToObj(index -> Arguments.of(versions.get(index % versions.size()), operations + index));
    }

    @ParameterizedTest
    @MethodSource("furtherSeeds")
    @Tag("long")
    void noMessageIsGoneInAnyOperation(String version, int seed) throws Exception {
        damageAndOperate(version, seed);
    }

    private void damageAndOperate(String version, int seed) throws Exception {
        var random = new SplittableRandom(seed);
        Operation operation = Operation.values()[seed % Operation.values().length];
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        String victim = "n" + random.nextInt(1, 4);
        String leader = random.nextBoolean() ? victim : "n" + random.nextInt(1, 4);
        String selected = "n" + random.nextInt(1, 4);
        String drawn = "%s of a %s, with %s damaged, %s leading and %s selected"
                .formatted(operation, kind, victim, leader, selected);
        try (var cluster = new FaultyCluster(new Shape(version, 4, FIRST_PORT), home)) {
            String placement = operation == Operation.DRAIN || random.nextBoolean() ? "" : "left";
            fill(cluster, kind);
            if (placement.isEmpty()) {
                cluster.declare(declaration(kind, 3, ""));
                assertSucceeds(cluster.plan());
                assertSucceeds(cluster.applyLastPlan());
            }
            cluster.deleteBlock(victim, STREAM, random.nextInt(1, 3));
            cluster.makeLeader(STREAM, leader);
            startApplications(cluster, kind);

            String[] options = prepare(cluster, operation, kind, selected);
            boolean isLossListed = planAndApply(cluster, options, drawn);

            if (!isLossListed) {
                assertThat(cluster.findUnreadable(STREAM, OLD_MESSAGES))
                        .as(drawn)
                        .isEmpty();
            }
        }
    }

    /** Returns the options of {@code plan}. */
    private static String[] prepare(FaultyCluster cluster, Operation operation, Kind kind, String server)
            throws IOException {
        switch (operation) {
            case SCALE_DOWN -> cluster.declare(declaration(kind, 1, "left"));
            case MOVE -> cluster.declare(declaration(kind, 3, "right"));
            case LOSE_SERVER -> {
                cluster.kill(server);
                await().untilAsserted(() -> cluster.store("ledger.live", 1));
            }
            case REPAIR, DRAIN, RESTART -> {}
        }
        return switch (operation) {
            case REPAIR, SCALE_DOWN, MOVE -> new String[0];
            case DRAIN -> new String[] {"--drain", server};
            case RESTART -> new String[] {"--restart"};
            case LOSE_SERVER -> new String[] {"--lost", server};
        };
    }

    /**
     * Applies the operation, and the repair wherever a refusal or a failed verification calls for it. Returns whether a plan
     * other than a repair has listed messages as at risk.
     */
    private static boolean planAndApply(FaultyCluster cluster, String[] options, String drawn) throws Exception {
        boolean isLossListed = false;
        for (int plans = 0; plans < 4; plans++) {
            CommandRun planned = cluster.plan(options);
            if (planned.code() != 0) {
                assertRefused(planned, "Repair the stream first");
                assertSucceeds(cluster.plan());
            }
            List<Plan> stages = cluster.lastPlans();
            Plan plan = stages.get(0);
            boolean isRepair = plan.scenario() instanceof Scenario.Refill;
            isLossListed |= stages.stream()
                    .filter(stage -> !(stage.scenario() instanceof Scenario.Refill))
                    .flatMap(stage -> stage.losses().stream())
                    .anyMatch(loss -> loss.impact() == LossEntry.Impact.REPLICA_DISCARDED);
            CommandRun applied = cluster.applyLastPlan(attestation(plan));
            if (isRepair) {
                assertThat(applied.err()).as("%s", applied).contains("Apply complete");
                assertThat(applied.code()).isEqualTo(applied.err().contains("the topology is not deployed") ? 3 : 0);
            } else if (applied.code() == 0) {
                return isLossListed;
            } else {
                assertThat(applied.code()).as("%s: %s", drawn, applied).isEqualTo(3);
                assertThat(applied.out() + applied.err()).contains("IV209");
                options = List.of(options).contains("--restart") ? new String[0] : options;
            }
        }
        throw new AssertionError("the plans do not end: " + drawn);
    }

    private static String[] attestation(Plan plan) {
        return plan.scenario().lost() == null
                ? new String[0]
                : new String[] {"--attest-lost", plan.scenario().lost().text(), "--reason", "killed by the test"};
    }

    private static String declaration(Kind kind, int replicas, String placement) {
        return "{ name: LEDGER, account: APP, subjects: [\"ledger.>\"], %s replicas: %s%s }"
                .formatted(kind.streamSettings, replicas, placement.isEmpty() ? "" : ", placement: " + placement);
    }

    private static void fill(FaultyCluster cluster, Kind kind) throws IOException {
        cluster.declare(declaration(kind, 3, "left"));
        cluster.createStream(
                STREAM, kind.streamSettings + "subjects: [ledger.>], num_replicas: 3, placement: { tags: [left] }");
        for (int i = 1; i <= OLD_MESSAGES; i++) {
            cluster.store("ledger.old." + i, OLD_MESSAGE_BYTES);
        }
        cluster.awaitCurrent(STREAM);
    }

    private static void startApplications(FaultyCluster cluster, Kind kind) {
        cluster.keepDoing(Duration.ofMillis(20), () -> cluster.publish("ledger.live", 10));
        if (kind == Kind.WORK_QUEUE) {
            await().untilAsserted(() -> cluster.createConsumer(STREAM, "worker", kind.workerSettings));
            cluster.keepDoing(
                    Duration.ofMillis(10), () -> cluster.next(STREAM, "worker").ifPresent(cluster::acknowledge));
        }
    }

    private static JsonNode consumerInfo(FaultyCluster cluster, String consumer) {
        return cluster.api("CONSUMER.INFO." + STREAM + "." + consumer, "");
    }
}
