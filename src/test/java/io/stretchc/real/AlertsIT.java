package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.recovery.mirroring.StatusFixture;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Evaluates the documented alert rules with promtool, on the metrics of a real cluster in each of its states. A table
 * in {@code alerts.md} lists the alerts that must fire: first those on stretchc's metrics, then those on the exporter's.
 */
@Tag("long")
final class AlertsIT {
    private static final System.Logger LOG = System.getLogger(AlertsIT.class.getName());
    private static final String STRETCH = "topologies/stretch.yaml";
    private static final Path RULES = Path.of("src/docs/alerts.yaml").toAbsolutePath();
    private static final Path PAGE = Path.of("src/docs/reference/alerts.md");
    private static final Pattern SAMPLE = Pattern.compile("((?:stretchc|gnatsd|jetstream)_\\S+\\{.*}) (.+)");
    private static final int EXPORTER_PORT = 17790;
    private static final int EMEA_1_INDEX = 0;
    private static final int US_1_INDEX = 3;

    @TempDir
    private Path home = Path.of("");

    private @Nullable Process exporter;

    @BeforeEach
    void assumePromtool() throws Exception {
        boolean isInstalled = canRun("promtool", "--version");
        if (!isInstalled) {
            LOG.log(System.Logger.Level.WARNING, "The alert rules are not tested: promtool is missing.");
        }
        assumeTrue(isInstalled, "promtool is missing; it comes with Prometheus");
    }

    @AfterEach
    void stopLab() {
        if (exporter != null) {
            exporter.destroyForcibly();
        }
        LabTeardown.run(home);
    }

    @Test
    @Timeout(600)
    void eachStateOfAClusterFiresItsAlerts() throws Exception {
        startLab();
        startExporter();
        awaitAlerts("Healthy");

        try (var client = TestClient.connect(
                LabEnv.parse(runOk("lab", "env", "--account", "acc1")).options())) {
            String mirror = "{\"name\":\"COPY\",\"storage\":\"file\",\"num_replicas\":3,\"mirror\":{\"name\":\"GONE\","
                    + "\"external\":{\"api\":\"$JS.gone.API\",\"deliver\":\"gone\"}}}";
            requestMirror(client, "CREATE", mirror);
            awaitAlerts("A mirror is stalled");
            requestMirror(client, "DELETE", "");
        }

        // Two of the three servers with this tag are in emea, so these streams survive the loss of us; foo does not.
        runOk("lab", "kill", "us_3");
        runOk("lab", "fill", "us_3");
        runOk("lab", "start", "us_3");
        String ledger = home + "/ledger.jsonl";
        runOk("lab", "load", STRETCH, "--tag", "ha:2", "--for", "10s", "--rate", "600", "--ledger", ledger);
        awaitAlerts("A disk is full");
        runOk("lab", "kill", "us_3");
        runOk("lab", "fill", "--undo", "us_3");
        runOk("lab", "start", "us_3");
        awaitAlerts("Healthy");

        runOk("lab", "partition", "emea|us");
        awaitAlerts("The sites are partitioned");
        runOk("lab", "heal");
        awaitAlerts("Healthy");

        runOk("lab", "kill", "us");
        awaitAlerts("A site is down");
        rescueQuorum(EMEA_1_INDEX);
        awaitAlerts("A rescue has lowered the quorum");

        runOk("lab", "down"); // The rescue would last for five minutes.
        startLab();
        awaitAlerts("Healthy");
        runOk("lab", "partition", "emea|us");
        rescueQuorum(EMEA_1_INDEX);
        rescueQuorum(US_1_INDEX);
        awaitAlerts("Split-brain");

        assertAlerts("The status check fails", "stretchc_last_look_timestamp_seconds{cluster=\"STRETCH\"} 0");
        assertAlerts("The loss of a site is no longer tolerated", "stretchc_site_loss_survivable{site=\"us\"} 1+0x5 0");
        assertTroubleAlerts("Storage is nearly full", "servers", "storage_low");
        assertAlerts(
                "Store backups or old stores can fill a volume", "stretchc_store_volume_may_fill{server=\"us_1\"} 1");
        assertTroubleAlerts("Storage is full", "servers", "storage_full");
        assertTroubleAlerts("An account is near its storage limit", "servers", "account_low");
        assertAlerts("An account has expired or was deleted", "stretchc_account_usable{account_name=\"SHOP\"} 0");
        assertAlerts(
                "An account expires within 7 days",
                "stretchc_account_expiry_timestamp_seconds{account_name=\"SHOP\"} 86400");
        assertTroubleAlerts("The replicas of a stream differ", "streams", "copies_differ");
        assertTroubleAlerts("A consumer is damaged", "streams", "consumer_not_intact");
        assertTroubleAlerts("A replica lags", "streams", "stays_behind");
        assertTroubleAlerts("A route is missing", "servers", "route_missing");
        assertTroubleAlerts("A gateway or leaf node is disconnected", "servers", "link_lost");
        assertTroubleAlerts("A certificate expires within 30 days", "servers", "certificate_ends_soon");
        assertTroubleAlerts("A certificate expires within 7 days", "servers", "certificate_ends");
        assertTroubleAlerts("A stream is near a limit that rejects writes", "streams", "limit_near");
        assertTroubleAlerts("A stream exceeds a threshold in its metadata", "streams", "beyond_threshold");
        assertTroubleAlerts("Messages were removed before delivery", "streams", "consumer_overtaken");
        assertTroubleAlerts("A work queue has stranded messages", "streams", "messages_stranded");
        assertAlerts(
                "The round-trip time between sites has doubled",
                "stretchc_site_round_trip_seconds{site=\"emea\",to=\"us\"} 0.04+0x5 0.09");
        assertAlerts(
                "A backup is more than two days behind",
                "stretchc_stream_saved_timestamp_seconds{stream=\"foo\"} -200000");
        assertAlerts("A server closes slow routes or gateways", "stretchc_server_slow_links{server=\"us_1\"} 0+1x35 0");
        assertAlerts("A server restarts repeatedly", "stretchc_server_start_time_seconds{server=\"us_1\"} 1+60x30 0");
        assertAlerts(
                "The meta leader changes repeatedly",
                "stretchc_server_meta_leader{server=\"us_1\"} 0 1 0 1 0 1 0 1 0 1"
                        + " 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1");
    }

    @ParameterizedTest
    @CsvSource({
        "primary_unreachable, The primary is unreachable",
        "writable_in_both, Streams accept writes in both sites",
        "parked, A switchover has left streams parked",
        "diverged, An origin was recreated",
        "no_standby, There is no standby",
        "standby_unreachable, There is no standby",
        "no_roles, There is no standby",
        "disconnected, The link between the sites is cut",
        "behind, The link between the sites is cut",
        "mirror_missing, A mirror or a copy of a consumer is missing",
        "not_demoted, A mirror or a copy of a consumer is missing",
        "unmirrored_messages, A mirror or a copy of a consumer is missing",
        "roles_differ, A mirror or a copy of a consumer is missing",
        "consumer_differs, A mirror or a copy of a consumer is missing",
        "consumer_not_saved, A mirror or a copy of a consumer is missing",
        "not_compared, The lag of a mirror is unknown",
        "checkpoint_stale, Consumer positions are not being saved"
    })
    void eachProblemOfMirroredClustersFiresItsAlert(String problem, String state) throws Exception {
        assertAlerts(state, "stretchc_mirroring_problems{cluster=\"SHOP\",problem=\"" + problem + "\"} 1");
    }

    @Test
    void deletionsFireAnAlertOnlyWithoutCheckpoints() throws Exception {
        String problem = "stretchc_mirroring_problems{cluster=\"SHOP\",problem=\"%s\"} %d\n";
        String deletions = problem.formatted("deletions_not_mirrored", 1);

        assertAlerts("Healthy", deletions + problem.formatted("checkpoint_stale", 0));
        assertAlerts(
                "Mirrors keep deleted messages, because checkpoints fail",
                deletions + problem.formatted("checkpoint_stale", 1));
    }

    @Test
    void mirroredClustersWithOnlyOtherWarningsFireNoAlert() throws Exception {
        String metrics =
                StatusFixture.healthy().declaringPrimary(StatusFixture.WEST).renderMetrics();

        assertAlerts("Healthy", metrics);
    }

    @Test
    void metricsOfBothSitesFormOneValidExposition() throws Exception {
        Path metrics = Files.writeString(
                home.resolve("metrics.txt"), StatusFixture.healthy().renderMetrics());
        Path output = home.resolve("promtool.txt");

        Process promtool = new ProcessBuilder("promtool", "check", "metrics")
                .redirectInput(metrics.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();

        assertThat(promtool.waitFor()).as("%s", Files.readString(output)).isZero();
    }

    private void assertTroubleAlerts(String state, String scope, String trouble)
            throws IOException, InterruptedException {
        assertAlerts(state, "stretchc_" + scope + "_in_trouble{cluster=\"STRETCH\",trouble=\"" + trouble + "\"} 1");
    }

    private void startLab() {
        runOk("lab", "up", STRETCH, "--netns", "--server-version", "2.15.4");
    }

    /**
     * Forces the three servers on this server's side to elect a leader. Checks the rescue flag, because the leader from
     * before the loss may still claim to lead.
     */
    private void rescueQuorum(int server) {
        LabEnv lab = LabEnv.parse(runOk("lab", "env"));
        LabEnv side = new LabEnv(lab.urls().split(",", -1)[server], lab.user(), lab.password());
        try (var view = SystemView.connect(side.options())) {
            await().until(() -> {
                view.requestAll("$JS.API.META.RESCUE", "{\"quorum_needed\":3}");
                return view.metaLeaders().stream()
                        .anyMatch(l -> l.path("data")
                                .path("meta_cluster")
                                .path("rescue")
                                .asBoolean());
            });
        }
    }

    private static void requestMirror(TestClient client, String operation, String json) throws InterruptedException {
        client.connection()
                .request(
                        "$JS.API.STREAM." + operation + ".COPY",
                        json.getBytes(StandardCharsets.UTF_8),
                        Duration.ofSeconds(9));
    }

    /** Waits until the metrics of the cluster fire the alerts of this state, and no others. */
    private void awaitAlerts(String state) {
        await().pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertAlerts(
                        state,
                        stretchc("status", STRETCH, "--format", "openmetrics").out() + "\n" + scrapeExporter()));
    }

    /** Starts the Prometheus exporter for all servers, if it is installed. */
    private void startExporter() throws IOException, InterruptedException {
        String name = "prometheus-nats-exporter";
        if (!canRun(name, "-version")) {
            LOG.log(System.Logger.Level.WARNING, "The rules for " + name + " are not tested: it is missing.");
            return;
        }
        var command = new ArrayList<>(List.of(
                name, "-a", "127.0.0.1", "-p", Integer.toString(EXPORTER_PORT), "-varz", "-healthz", "-jsz=all"));
        for (JsonNode server : SystemView.parseJson(Files.readString(home.resolve("lab/STRETCH/lab.json")))
                .path("servers")) {
            if (server.path("role").asText().equals("servers")) {
                command.add("http://" + server.path("host").asText() + ":"
                        + server.path("ports").path(2).asInt() + "/nats/dashboard");
            }
        }
        exporter = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("exporter.log").toFile())
                .start();
    }

    private String scrapeExporter() throws IOException, InterruptedException {
        if (exporter == null) {
            return "";
        }
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + EXPORTER_PORT + "/metrics"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** Evaluates the rules with promtool, as if the metrics had been constant for half an hour. */
    private void assertAlerts(String state, String metrics) throws IOException, InterruptedException {
        String row = Files.readString(PAGE)
                .lines()
                .filter(l -> l.startsWith("| " + state + " |"))
                .findFirst()
                .orElseThrow();
        String test =
                "rule_files: [" + RULES + "]\nevaluation_interval: 1m\ntests:\n  - interval: 1m\n    input_series:\n"
                        + formatMatches(SAMPLE, metrics, "      - { series: '%s', values: '%s+0x40' }\n")
                        + "    promql_expr_test:\n      - expr: group by (alertname) (ALERTS{alertstate=\"firing\"})"
                        + "\n        eval_time: 30m\n        exp_samples:\n"
                        + formatMatches(
                                Pattern.compile("`(\\w+)`()"),
                                exporter == null ? row.split("\\|", -1)[2] : row,
                                "          - { labels: '{alertname=\"%s\"}', value: 1 }\n");
        Path file = Files.writeString(home.resolve("test.yaml"), test);
        Path output = home.resolve("promtool.txt");
        Process promtool = new ProcessBuilder("promtool", "test", "rules", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(promtool.waitFor())
                .as("%s\n%s", state, Files.readString(output))
                .isZero();
    }

    private static String formatMatches(Pattern pattern, String text, String format) {
        return pattern.matcher(text)
                .results()
                .map(m -> format.formatted(m.group(1).replace("'", "''"), m.group(2)))
                .collect(Collectors.joining());
    }

    private static boolean canRun(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command).redirectErrorStream(true).start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private CommandRun stretchc(String... arguments) {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.toString());
        return CommandRun.run(environment, arguments);
    }

    private String runOk(String... arguments) {
        CommandRun result = stretchc(arguments);
        assertThat(result.code())
                .as(String.join(" ", arguments) + "\n" + result)
                .isZero();
        return result.out();
    }
}
