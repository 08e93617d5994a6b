package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two servers that hold replicas of two R5 streams are killed at once. A fallback replaces them in one stream, one
 * after the other. A purge does so in the other stream, once the topology no longer declares them. Both plans must wait
 * until the meta leader considers them offline, 150 s to 240 s after the kill.
 */
@DisabledOnOs(OS.WINDOWS)
@Tag("failover")
final class TwoDeadPeersIT {
    private static final int PORTS = 22_100;
    private static final int MESSAGES = 1000;
    private static final String LAB = "two-dead";
    private static final List<String> STREAMS = List.of("five", "other");

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void twoDeadPeersOfAStreamAreReplacedOneAfterTheOther(String version, @TempDir Path home) throws Exception {
        String fullTopology = writeTopology(home.resolve("whole.yaml"), Set.of());
        try (var lab = BackupLab.up(home, fullTopology, LAB, version, PORTS);
                TestClient client = lab.client()) {
            List<String> dead = fillAndPickSharedServers(lab, client);
            StreamDump before = StreamDump.of(client, STREAMS, home.resolve("before"));
            lab.runOk("lab", "kill", dead.get(0), dead.get(1), "--lab", LAB);

            Path fallback = awaitPlan(lab, home, "fallback", "acc1/five", fullTopology);
            assertThat(Files.readString(fallback))
                    .contains("id: remap-acc1-five\n", "id: \"remap-acc1-five~2\"\n", "kind: stream_current\n");
            apply(lab, fallback, fullTopology);
            assertThat(lab.streamPeers("five", LAB)).hasSize(5).doesNotContainAnyElementsOf(dead);

            String without = writeTopology(home.resolve("without.yaml"), new TreeSet<>(dead));
            Path purge = awaitPlan(lab, home, "purge", null, without);
            assertThat(Files.readString(purge))
                    .contains("id: remap-acc1-other\n", "id: \"remap-acc1-other~2\"\n", "kind: stream_current\n");
            apply(lab, purge, without);
            assertThat(lab.streamPeers("other", LAB)).hasSize(5).doesNotContainAnyElementsOf(dead);
            Reports.assertNothingPlanned(lab.run("plan", "purge", without, "--lab", LAB));
            assertThat(StreamDump.of(client, STREAMS, home.resolve("after")).differences(before))
                    .isEmpty();
        }
    }

    /** Retries planning for minutes, until the meta leader can no longer assign a replica to a dead server. */
    private static Path awaitPlan(BackupLab lab, Path home, String scenario, @Nullable String stream, String topology) {
        Path plan = home.resolve(scenario + ".yaml");
        var arguments = new ArrayList<>(List.of("plan", scenario));
        if (stream != null) {
            arguments.addAll(List.of("--stream", stream));
        }
        arguments.addAll(List.of(topology, "--lab", LAB, "--detailed-exitcode", "-o", plan.toString()));
        await().atMost(Duration.ofMinutes(6))
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(() -> {
                    CommandRun planned = lab.run(arguments.toArray(String[]::new));
                    assertThat(planned.code()).as(planned.toString()).isEqualTo(3);
                });
        return plan;
    }

    private static void apply(BackupLab lab, Path plan, String topology) throws IOException {
        String id = PlanFiles.readId(plan);
        lab.runOk("apply", plan.toString(), "--topology", topology, "--lab", LAB, "--approve", id);
    }

    /** Fills both streams, and returns two servers that hold both. Two sets of five among eight share at least two. */
    private static List<String> fillAndPickSharedServers(BackupLab lab, TestClient client) throws Exception {
        for (String stream : STREAMS) {
            for (int i = 0; i < MESSAGES; i++) {
                client.connection()
                        .jetStream()
                        .publish(stream + "." + i % 3, ("message " + i).getBytes(StandardCharsets.UTF_8));
            }
        }
        await().until(() -> lab.streamPeers("five", LAB).size() == 5
                && lab.streamPeers("other", LAB).size() == 5);
        var both = new TreeSet<>(lab.streamPeers("five", LAB));
        both.retainAll(lab.streamPeers("other", LAB));
        return List.of(both.pollLast(), both.pollLast());
    }

    /**
     * Writes a topology of eight servers in two sites, minus the given ones. All have the placement tag of the streams.
     */
    private static String writeTopology(Path file, Set<String> without) throws IOException {
        var text = new StringBuilder();
        for (String line : Files.readAllLines(Path.of("topologies/stretch.yaml"))) {
            boolean emea3 = line.contains("{ name: emea_3, ");
            boolean us3 = line.contains("{ name: us_3, ");
            if (line.startsWith("placements:")) {
                text.append(line).append("\n  - { name: five, tags: [\"five:5\"] }\n");
            } else if (line.matches(" *- \\{ name: (emea|us)_[123], .*")) {
                appendServer(text, line, without);
                if (emea3) {
                    appendServer(
                            text,
                            line.replace("emea_3", "emea_7")
                                    .replace("4222", "4270")
                                    .replace("4242", "4271")
                                    .replace("8222", "8270"),
                            without);
                } else if (us3) {
                    appendServer(
                            text,
                            line.replace("us_3", "us_7")
                                    .replace("4225", "4280")
                                    .replace("4245", "4281")
                                    .replace("8225", "8280"),
                            without);
                }
            } else if (line.contains("{ name: foo, ")) {
                STREAMS.forEach(s -> text.append("  - { name: " + s + ", account: acc1, subjects: [\"" + s
                        + ".*\"], replicas: 5, placement: five }\n"));
            } else if (without.stream().noneMatch(n -> line.contains("for: " + n + ","))) {
                text.append(line).append('\n');
            }
        }
        Files.writeString(file, text);
        return file.toString();
    }

    private static void appendServer(StringBuilder text, String line, Set<String> without) {
        if (without.stream().noneMatch(n -> line.contains("name: " + n + ","))) {
            text.append(line.replace("tags: [", "tags: [\"five:5\", ")).append('\n');
        }
    }
}
