package io.stretchc.render.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.change.survival.FaultTolerance;
import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.cluster.host.StoreVolume;
import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.ServerState.RoundTrip;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.golden.GoldenFile;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.mirroring.StatusFixture;
import io.stretchc.recovery.steps.StreamId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the values of the metrics, and the format that Prometheus and the node exporter expect. */
final class MetricsStatusTest {
    private static final Pattern SAMPLE =
            Pattern.compile("([a-z_]+)\\{([a-z_]+=\"(?:[^\"\\\\\\n]|\\\\[\\\\\"n])*\",?)+} -?\\d+(\\.\\d+)?");

    private static final ServerLocation US_1 = new ServerLocation(new ServerName("us_1"), Role.SERVER, "h1");
    private static final StoreInventory STORES = new StoreInventory(
            List.of(new StoreVolume(List.of(US_1), 640_000_000, 0, 320_000_000, 600_000_000, 320_000_000, 0)),
            List.of(new KeptStore(US_1, "set-aside.1", "/data/set-aside.1", 320_000_000, 1)),
            new TreeMap<>(Map.of("h2", "It is down.")));

    @Test
    void keptStoresHaveTheirSizesAndTheRiskForTheirVolume() {
        assertThat(renderMetrics(ClusterFixture.healthy()).lines())
                .contains(
                        "stretchc_kept_store_bytes{cluster=\"STRETCH\",host=\"h1\",server=\"us_1\",kind=\"old_store\"} 320000000",
                        "stretchc_store_volume_may_fill{cluster=\"STRETCH\",host=\"h1\",server=\"us_1\"} 1",
                        "stretchc_hosts_with_unknown_stores{cluster=\"STRETCH\"} 1");
    }

    private static String renderMetrics(ClusterFixture world) {
        return MetricsStatus.render(
                world.status().withStores(STORES, "prod.yaml"),
                FaultTolerance.of(ClusterFixture.TOPOLOGY, world.snapshot()),
                new TreeMap<>(Map.of(new StreamId("APP", "foo"), Instant.EPOCH)),
                Instant.ofEpochSecond(1_000_000_000));
    }

    private static List<Consumer<ClusterFixture>> incidents() {
        return List.of(
                w -> {},
                w -> w.killed("us_1", "us_2", "us_3").leaderless(),
                w -> w.rescued(2),
                w -> w.claimedBy("us_1", "emea_1"));
    }

    @ParameterizedTest
    @MethodSource("incidents")
    void eachMetricHasOneHeaderFollowedByItsSamples(Consumer<ClusterFixture> incident) {
        ClusterFixture world = ClusterFixture.healthy();
        incident.accept(world);
        String text = renderMetrics(world);

        assertThat(text).endsWith("\n# EOF\n");
        var families = new TreeSet<String>();
        var samples = new TreeSet<String>();
        String family = "";
        for (String line : text.split("\n", -1)) {
            String[] words = line.split(" ", 4);
            if (line.startsWith("# HELP ")) {
                family = words[2];
                assertThat(families.add(family)).as(line).isTrue();
            } else if (line.startsWith("# TYPE ")) {
                assertThat(line).isEqualTo("# TYPE " + family + " gauge");
            } else if (line.startsWith("# UNIT ")) {
                assertThat(family).isEqualTo(words[2]).endsWith("_" + words[3]);
            } else if (!line.isEmpty() && !line.equals("# EOF")) {
                assertThat(line).matches(SAMPLE).startsWith(family + "{");
                assertThat(samples.add(line.substring(0, line.lastIndexOf(' '))))
                        .as(line)
                        .isTrue();
            }
        }
        assertThat(families).hasSizeGreaterThan(10);
    }

    @Test
    void siteLossShowsInServerQuorumAndStreamMetrics() {
        ClusterFixture world =
                ClusterFixture.healthy().killed("us_1", "us_2", "us_3").leaderless();

        assertThat(renderMetrics(world).lines())
                .contains(
                        "stretchc_last_look_timestamp_seconds{cluster=\"STRETCH\"} 1000000000",
                        "stretchc_cluster_state{cluster=\"STRETCH\",state=\"no_meta_quorum\"} 1",
                        "stretchc_cluster_state{cluster=\"STRETCH\",state=\"healthy\"} 0",
                        "stretchc_meta_quorum_margin{cluster=\"STRETCH\"} -1",
                        "stretchc_server_up{cluster=\"STRETCH\",site=\"us\",server=\"us_1\"} 0",
                        "stretchc_server_up{cluster=\"STRETCH\",site=\"emea\",server=\"emea_1\"} 1",
                        "stretchc_streams_in_trouble{cluster=\"STRETCH\",trouble=\"replica_silent\"} 1",
                        "stretchc_stream_quorum_margin{cluster=\"STRETCH\"} -1",
                        "stretchc_site_loss_survivable{cluster=\"STRETCH\",site=\"emea\"} 0");
    }

    /**
     * Generates the reference page of the metrics, and checks that the alert rules use only metrics and labels that
     * exist.
     */
    @Test
    void referencePageAndAlertRulesMatchTheMetrics() throws Exception {
        String text = renderMetrics(clusterWithTwoRoutes()
                .account("APP", "SHOP", AccountState.Status.ACTIVE, Instant.parse("2099-01-01T00:00:00Z")));
        String alerts = Files.readString(Path.of("src/docs/alerts.yaml"));

        var page = new StringBuilder("""
                # Metrics

                <!-- Generated from the program. Do not edit. -->

                `stretchc status TOPOLOGY --format openmetrics` prints these gauges, each with a `cluster` label. The `trouble` label
                identifies a problem that `status` reports. Like `ok-to-stop`, `stretchc_stream_quorum_margin` and
                `stretchc_site_loss_survivable` count only replicas that are reachable and current.

                | metric | labels | meaning |
                |---|---|---|
                """);
        page.append(describeMetrics("stretchc_", text));
        String mirrored = StatusFixture.healthy().renderMetrics();
        page.append("""

                ## Mirrored clusters

                Each site has the metrics above, with `cluster="NAME-SITE"`. An unreachable site has only `stretchc_server_up` and
                `stretchc_server_cut_off`. The time of the check, the times of backups and the following gauges have `cluster="NAME"`.
                [Health states](../mirrored-clusters/reference.md#health) explains the values of the `problem` label.

                | metric | labels | meaning |
                |---|---|---|
                """).append(describeMetrics("stretchc_mirroring_", mirrored));
        String all = text + mirrored;
        new GoldenFile(Path.of("src/docs/reference/metrics.md")).assertMatches(page.toString());
        assertThat(findAll("\\bstretchc_\\w+", alerts)).isNotEmpty().allMatch(m -> all.contains("\n" + m + "{"));
        assertThat(findAll("(?<=state=\"|trouble=~?\"|problem=~?\"|\\|)\\w+(?=[|\"])", alerts))
                .isNotEmpty()
                .allMatch(v -> all.contains("=\"" + v + "\"}"));
    }

    /** Returns a table row for each metric whose name has the prefix. */
    private static String describeMetrics(String prefix, String text) {
        return Pattern.compile("# HELP (" + prefix + "\\w+) (.*)")
                .matcher(text)
                .results()
                .map(m -> "| `" + m.group(1) + "` | " + describeLabels(m.group(1), text) + " | " + m.group(2) + " |\n")
                .collect(Collectors.joining());
    }

    private static String describeLabels(String metric, String text) {
        return findAll("(?<=\n" + metric + "\\{cluster=\"(?:STRETCH|SHOP)\",)[^}]*", text).stream()
                .findFirst()
                .map(labels -> "`" + labels.replaceAll("=\"[^\"]*\"", "").replace(",", "`, `") + "`")
                .orElse("");
    }

    /** Returns a cluster with two routes between its sites. */
    private static ClusterFixture clusterWithTwoRoutes() {
        ClusterFixture world = ClusterFixture.healthy();
        var trips = List.of(
                new RoundTrip(new ServerName("emea_1"), Duration.ofMillis(21)),
                new RoundTrip(new ServerName("emea_2"), Duration.ofMillis(20)),
                new RoundTrip(new ServerName("us_2"), Duration.ofMillis(1)));
        world.server("us_1").links =
                new ServerState.Links("2026-01-01T00:00:00Z", List.of(), List.of(), null, null, 0, trips);
        return world;
    }

    @Test
    void roundTripTimeBetweenSitesIsThatOfTheFastestRoute() {
        assertThat(renderMetrics(clusterWithTwoRoutes()).lines().filter(l -> l.startsWith("stretchc_site_round_trip")))
                .containsExactly("stretchc_site_round_trip_seconds{cluster=\"STRETCH\",site=\"emea\",to=\"us\"} 0.02");
    }

    private static List<String> findAll(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** As in {@code ok-to-stop}, a lagging replica does not count: the next failure would stop the stream. */
    @Test
    void laggingReplicaReducesTheQuorumMargin() {
        ClusterFixture world = ClusterFixture.healthy();
        assertThat(renderMetrics(world).lines()).contains("stretchc_stream_quorum_margin{cluster=\"STRETCH\"} 1");
        world.stream("foo").behind.add("us_1");

        assertThat(renderMetrics(world).lines()).contains("stretchc_stream_quorum_margin{cluster=\"STRETCH\"} 0");
    }

    @Test
    void serverWithJetStreamDisabledReducesTheQuorumMargin() {
        ClusterFixture world = ClusterFixture.healthy();
        world.server("us_1").jetstream = JetStream.DISABLED;

        assertThat(renderMetrics(world).lines())
                .contains(
                        "stretchc_server_jetstream_disabled{cluster=\"STRETCH\",site=\"us\",server=\"us_1\"} 1",
                        "stretchc_stream_quorum_margin{cluster=\"STRETCH\"} 0");
    }
}
