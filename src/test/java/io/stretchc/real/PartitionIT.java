package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.report.ClusterState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Partitions two sites with network namespaces, observes both sides, and heals the partition. */
@Tag("root")
final class PartitionIT {
    private static final String STRETCH = "topologies/stretch.yaml";

    @TempDir
    private Path home = Path.of("");

    private CommandRun stretchc(String... arguments) {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.toString());
        return CommandRun.run(environment, arguments);
    }

    @BeforeEach
    void assumeNamespaces() throws IOException, InterruptedException {
        NetworkAssumptions.assumeNamespaces();
    }

    @AfterEach
    void stopLab() {
        LabTeardown.run(home);
    }

    @Test
    @Tag("long")
    void aPartitionIsObservedFromBothSidesAndLosesNoMessage() throws Exception {
        partitionAndHeal("2.15.4");
    }

    @Test
    @Tag("long")
    void aPartitionIsObservedFromBothSidesAndLosesNoMessageOnAnOlderVersion() throws Exception {
        partitionAndHeal("2.10.27");
    }

    /** The cleanup must work even with a damaged state file, as after a crash. */
    @Test
    void aLabWithLatencyLeavesNoNetworkDeviceBehind() throws Exception {
        NetworkAssumptions.assumeDistance();
        CommandRun up = stretchc(
                "lab", "up", STRETCH, "--netns", "--delay", "40ms", "--jitter", "5ms", "--loss", "1%", "--no-wait");
        assertThat(up.code()).as(up.err()).isZero();
        assertThat(up.out()).contains("40ms", "5ms", "1%");
        var remoteAddress = Pattern.compile("us_1 .* ([\\d.]+):(\\d+)").matcher(up.out());
        assertThat(remoteAddress.find()).isTrue();
        await().ignoreExceptions().until(() -> {
            long begin = System.nanoTime();
            try (var socket = new Socket(remoteAddress.group(1), Integer.parseInt(remoteAddress.group(2)))) {
                // Connecting takes one round trip, which is at least 2 * (40 - 5) ms.
                assertThat(System.nanoTime() - begin).isGreaterThanOrEqualTo(70_000_000);
                return socket.isConnected();
            }
        });

        String number = remoteAddress.group(1).split("\\.", -1)[2];
        String alias =
                NetworkAssumptions.runShell("ip -o link show stc" + number).replaceAll("(?s).* alias (\\S+).*", "$1");
        assertThat(alias).startsWith("stretchc-");
        Files.writeString(home.resolve("lab/STRETCH/lab.json"), "{");

        assertThat(stretchc("lab", "down", "--lab", "STRETCH").out()).containsPattern("\\b6\\b");
        assertThat(NetworkAssumptions.runShell("ip -o link")).doesNotContain(alias);
        // Skips the check if another lab has taken this network meanwhile.
        assertThat(NetworkAssumptions.runShell(
                        "ip link show stc%1$s >&2 || { ip netns list | grep ^stretchc-10-213-%1$s-; pgrep -fa ' stc%1$s[w]'; }"
                                .formatted(number)))
                .isEmpty();
    }

    private void partitionAndHeal(String version) throws Exception {
        CommandRun up = stretchc("lab", "up", STRETCH, "--netns", "--server-version", version);
        assertThat(up.code()).as(up.err()).isZero();
        String ledger = home.resolve("load.jsonl").toString();
        CompletableFuture<CommandRun> load = CompletableFuture.supplyAsync(() -> stretchc(
                "lab",
                "load",
                "--for",
                "40s",
                "--rate",
                "100",
                "--streams",
                "r3,kv",
                "--tag",
                "ha:1",
                "--ledger",
                ledger));
        await().ignoreException(NoSuchFileException.class)
                .untilAsserted(
                        () -> assertThat(Files.readString(Path.of(ledger))).contains("LOAD_R3", "\"entry\":\"ack\""));
        assertThat(stretchc("lab", "partition", "emea|us").code()).isZero();
        assertThat(stretchc("lab", "status").out()).contains("emea_1, emea_2, emea_3 | us_1, us_2, us_3");

        // With three of six peers, neither side can keep or elect a meta leader.
        await().untilAsserted(() -> {
            assertLeaderlessSide(observeFrom("10.213.", "1:4220").snapshot(), "emea_1", "emea_2", "emea_3");
            assertLeaderlessSide(observeFrom("10.213.", "4:4223").snapshot(), "us_1", "us_2", "us_3");
        });

        var metrics = new StatusMetrics(stretchc("status", STRETCH, "--format", "openmetrics"));
        assertThat(metrics.hasState(ClusterState.NO_META_QUORUM))
                .as("%s", metrics)
                .isTrue();
        assertThat(metrics.count(ProblemKind.SERVER_PARTITIONED))
                .as("%s", metrics)
                .isEqualTo(3);
        assertThat(stretchc("status", STRETCH).unwrappedOut())
                .contains("`us_1`", "`us_2`", "`us_3`")
                .doesNotContain("plan recover", "plan --lost");
        assertThat(stretchc("lab", "heal").code()).isZero();
        await().untilAsserted(() ->
                ObservedCluster.assertComplete(stretchc("observe", STRETCH).snapshot(), 3));
        assertThat(load.get(3, TimeUnit.MINUTES).code()).isZero();
        CommandRun audit = stretchc("lab", "audit", "--ledger", ledger, "--format", "json");
        assertThat(audit.code()).as(audit.out() + audit.err()).isZero();
        Reports.assertNoMessageLost(audit);
        CommandRun end = stretchc("lab", "down");
        assertThat(end.out()).containsPattern("\\b6\\b");
    }

    private static void assertLeaderlessSide(ClusterSnapshot side, String... servers) {
        assertThat(side.servers()).extracting(server -> server.name().text()).containsExactly(servers);
        assertThat(side.meta().live().leader()).isNull();
    }

    /** Observes the cluster through one server of the lab's network. */
    private CommandRun observeFrom(String network, String host) {
        String json = stretchc("lab", "status", "--format", "json").out();
        String number = json.replaceAll("(?s).*?nats://10\\.213\\.(\\d+)\\..*", "$1");
        String password = readLabState().replaceAll("(?s).*\"password\" : \"(\\w+)\".*", "$1");
        return stretchc(
                "observe",
                STRETCH,
                "--server",
                "nats://" + network + number + "." + host,
                "--user",
                "stretchc-lab-SYS",
                "--password",
                password);
    }

    private String readLabState() {
        try {
            return Files.readString(home.resolve("lab/STRETCH/lab.json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
