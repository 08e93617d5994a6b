package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.real.FaultyCluster.Shape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One plan reaches the topology although the cluster needs other work first. {@link DamagedReplicaIT} has a repair. */
final class StagesIT {
    private static final int FIRST_PORT = 25460;
    private static final int MESSAGES = 20;
    private static final String LEDGER = "{ name: LEDGER, account: APP, subjects: [ledger], replicas: 3 }";
    private static final String EDITED = """
            { name: LEDGER, account: APP, subjects: [ledger, entries], replicas: 3 },
            { name: NEW, account: APP, subjects: [new], replicas: 3 }""";

    @TempDir
    Path home;

    @Test
    @Tag("long")
    void anUpgradeAndAnEditResumeWithoutTheJournal() throws Exception {
        Binaries.of("2.15.4");
        try (var cluster = new FaultyCluster(new Shape("2.14.11", 3, FIRST_PORT), home)) {
            fill(cluster);
            cluster.declareAccountKeys("jetstream: { max_streams: 7 }");
            cluster.declare(EDITED);
            Path topology = home.resolve("t.yaml");
            Files.writeString(topology, Files.readString(topology).replace("2.14.11", "2.15.4"));

            assertSucceeds(cluster.plan());
            assertThat(stagesOf(cluster)).containsExactly("upgrade", "converge");
            assertSucceeds(cluster.stretchc("compile", "t.yaml"));
            CommandRun paused = cluster.applyLastPlan("--pause-after", "stage-1");
            assertThat(paused.code()).as("%s", paused).isEqualTo(5);
            assertThat(cluster.publish("new", 1)).isFalse();
            Files.delete(Path.of(cluster.lastPlanFile() + ".journal.jsonl"));
            assertSucceeds(cluster.applyLastPlan());

            assertThat(cluster.askServer("n1", "VARZ", "{}").path("version").asText())
                    .isEqualTo("2.15.4");
            assertMatchesEdit(cluster);
        }
    }

    @Test
    @Tag("long")
    @Tag("failover")
    void aFailbackIsFollowedByTheEdit() throws Exception {
        try (var cluster = new FaultyCluster(new Shape("2.15.4", 5, FIRST_PORT), home)) {
            fill(cluster);
            cluster.kill("n5");
            assertSucceeds(cluster.plan("--lost", "n5"));
            assertSucceeds(cluster.applyLastPlan("--attest-lost", "n5", "--reason", "killed by the test"));
            Files.move(cluster.storeOf("n5"), home.resolve("old-store"));
            cluster.declareAccountKeys("jetstream: { max_streams: 7 }");
            cluster.declare(EDITED);

            assertSucceeds(cluster.plan());
            assertThat(stagesOf(cluster)).hasSize(2).endsWith("converge");
            assertSucceeds(cluster.applyLastPlan());

            assertMatchesEdit(cluster);
        }
    }

    private static void fill(FaultyCluster cluster) throws IOException {
        cluster.declare(LEDGER);
        cluster.createStream("LEDGER", "subjects: [ledger], num_replicas: 3");
        for (int count = 0; count < MESSAGES; count++) {
            cluster.store("ledger", 100);
        }
    }

    private static List<String> stagesOf(FaultyCluster cluster) throws IOException {
        return cluster.lastPlans().stream().map(plan -> plan.scenario().word()).toList();
    }

    private static void assertMatchesEdit(FaultyCluster cluster) {
        assertThat(cluster.findUnreadable("LEDGER", MESSAGES)).isEmpty();
        cluster.store("entries", 1);
        cluster.store("new", 1);
        assertSucceeds(cluster.query("verify"));
        assertSucceeds(cluster.plan("--detailed-exitcode"));
    }
}
