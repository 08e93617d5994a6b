package io.stretchc.real;

import static io.stretchc.real.MirroredSequence.EAST;
import static io.stretchc.real.MirroredSequence.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.lab.ledger.ContentAudit;
import io.stretchc.lab.ledger.ContentViolation;
import io.stretchc.lab.load.CheckedApplications;
import io.stretchc.lab.load.CheckedStream;
import io.stretchc.lab.load.LedgerFile;
import io.stretchc.lab.nats.CheckedConnections;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Connector;
import io.stretchc.nats.TlsFiles;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.stages.StagedPlan;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The standby is an exact copy. The {@link CheckedApplications} work through a switchover and back, a cut link, a failover,
 * a failback and a replay, and after each they must find what their own calls imply. So must the {@link UndeclaredWork}.
 *
 * <p>{@code -Dexact.seed=N} and {@code -Dexact.version=V} replace the seeds and the versions. A failure keeps the ledger,
 * {@code applications.jsonl}, with {@code commands.log} and the logs of the servers.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Tag("mirrored")
final class ExactCopyIT {

    private static final System.Logger LOG = System.getLogger(ExactCopyIT.class.getName());
    private static final String SEED_PROPERTY = "exact.seed";
    private static final String VERSION_PROPERTY = "exact.version";
    private static final int FIRST_PORT = 27_340;
    private static final int REPLICAS = 3;
    private static final String ACCOUNT = "APP";
    private static final Duration ROUND_TRIP = Duration.ofMillis(4);
    private static final Duration CALL_INTERVAL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** More writes than any limit allows, so that a mirror which keeps deleted messages discards live ones. */
    private static final int CALLS_TO_EXCEED_LIMITS = 60;

    private static final int SOME_CALLS = 12;

    @TempDir
    private Path home = Path.of("");

    @Test
    void applicationsFindWhatTheirCallsImply() throws Exception {
        run(System.getProperty(VERSION_PROPERTY, "2.15.4"), Long.getLong(SEED_PROPERTY, 1));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2.14.11, 2", "2.15.4, 3", "2.14.11, 4", "2.15.4, 5"})
    void applicationsFindWhatTheirCallsImplyWithOtherSeeds(String version, long seed) throws Exception {
        run(version, seed);
    }

    private void run(String version, long seed) throws Exception {
        List<CheckedStream> streams = List.of(CheckedStream.values());
        String declarations = streams.stream()
                .map(stream -> "  - " + stream.declare(ACCOUNT, REPLICAS) + "\n")
                .collect(Collectors.joining(
                        "",
                        "    mirroring: true\nstreams:\n",
                        "  - " + UndeclaredWork.JOBS.formatted(REPLICAS) + "\n"));
        try (var sites =
                new MirroredOnLoopback(home.resolve("operator"), version, FIRST_PORT, ROUND_TRIP, declarations)) {
            CommandRun deployment = sites.run("apply", Operator.TOPOLOGY, "--yes");
            assertThat(deployment.code()).as("%s", deployment).isZero();
            try (var connections = CheckedConnections.toSites(
                            Map.of(
                                    new SiteName(EAST),
                                    credentials(sites, EAST),
                                    new SiteName(WEST),
                                    credentials(sites, WEST)),
                            REPLICAS);
                    var ledger = LedgerFile.create(home.resolve("applications.jsonl"));
                    var applications = new CheckedApplications(
                            new CheckedApplications.Settings(streams, ACCOUNT, seed, CALL_INTERVAL),
                            connections::transportFor,
                            ledger,
                            System::nanoTime,
                            Instant.now())) {
                new Operations(sites, applications, new UndeclaredWork(seed, REPLICAS)).run();
                ContentAudit audit = applications.audit();
                LOG.log(
                        System.Logger.Level.INFO,
                        "Seed %d on %s: %d acknowledged calls, %d readings"
                                .formatted(seed, version, audit.acknowledgedCalls(), audit.readings()));
            }
        }
    }

    private static ConnectionSettings credentials(MirroredOnLoopback sites, String site) {
        return new ConnectionSettings(sites.clientUrls(site), "app", Operator.APP_PASSWORD)
                .with(new TlsFiles(sites.file("authority/ca.crt").toString(), null, null, null, /* tlsFirst= */ false));
    }

    private record Operations(MirroredOnLoopback sites, CheckedApplications applications, UndeclaredWork undeclared) {
        void run() throws Exception {
            check("the deployment");
            work(CALLS_TO_EXCEED_LIMITS);
            switchOver(EAST, WEST);
            switchOver(WEST, EAST);
            failOver();
            failBack();
            try (ApiClient east = connect(EAST)) {
                undeclared.recreateLostStreams(east);
                replay();
                undeclared.checkReplay(east);
            }
        }

        private ApiClient connect(String site) throws QueryFault {
            return new ApiClient(new TestClient(Connector.connect(credentials(sites, site), options -> options)));
        }

        private void workIn(String site) throws InterruptedException, QueryFault {
            try (ApiClient primary = connect(site)) {
                undeclared.work(primary);
            }
        }

        private void checkIn(String site, String operation) throws InterruptedException, QueryFault {
            try (ApiClient primary = connect(site)) {
                undeclared.check(primary, operation);
            }
        }

        private void switchOver(String from, String to) throws Exception {
            workIn(from);
            succeed(List.of("checkpoint", topology()));
            workIn(from);
            sites.edit("primary: " + from, "primary: " + to);
            apply(plan(StagedPlan.Operation.SWITCHOVER));
            check("the switchover to " + to);
            checkIn(to, "the switchover to " + to);
        }

        private void failOver() throws Exception {
            work(SOME_CALLS);
            workIn(EAST);
            long checkpointAt = applications.now();
            succeed(List.of("checkpoint", topology()));
            undeclared.recordCheckpoint();
            work(SOME_CALLS);
            sites.cutLink();
            work(SOME_CALLS);
            workIn(EAST);

            sites.loseEast();
            applications.recordLossOfPrimary(checkpointAt);
            apply(plan(StagedPlan.Operation.FAILOVER, "--lost", EAST), "--attest-lost", EAST, "--reason", "stopped");
            check("the failover");
            try (ApiClient west = connect(WEST)) {
                undeclared.checkFailover(west);
            }

            workIn(WEST);
        }

        private void failBack() throws Exception {
            sites.bringBackEast();
            apply(plan(StagedPlan.Operation.FAILBACK));
            check("the failback");
            checkIn(EAST, "the failback");
        }

        private void replay() throws IOException {
            applications.beginReplay();
            succeed(List.of("replay", topology(), "--yes", "--allow-duplicates"));
            applications.endReplay();
            check("the replay");
        }

        private String topology() {
            return sites.file(Operator.TOPOLOGY).toString();
        }

        private Path plan(StagedPlan.Operation expected, String... options) throws IOException {
            Path file = Files.createTempDirectory(sites.file(""), "plan").resolve(Operator.PLAN);
            succeed(Lists.concat(List.of("plan", topology(), "-o", file.toString()), List.of(options)));
            try (InputStream in = Files.newInputStream(file)) {
                assertThat(StagedPlanCodec.read(in, 1 << 24).plan().operation()).isEqualTo(expected);
            }
            return file;
        }

        /** A warning of {@code apply} means that it has given up on something, such as the message IDs of a stream. */
        private void apply(Path plan, String... options) throws IOException {
            CommandRun run = succeed(Lists.concat(
                    List.of("apply", plan.toString(), "--topology", topology(), "--approve", PlanFiles.readId(plan)),
                    List.of(options)));
            assertThat(run.err().lines()).noneMatch(line -> line.startsWith("Warning:"));
        }

        /** Runs a command once. It runs in this process, because starting Java would take most of the time. */
        @CanIgnoreReturnValue
        private CommandRun succeed(List<String> arguments) throws IOException {
            long start = applications.now();
            CommandRun run = CommandRun.run(sites.environment, arguments.toArray(String[]::new));
            Files.writeString(
                    sites.file("commands.log"),
                    "[%.1f s to %.1f s] %s\n%s%s\n"
                            .formatted(start / 1e9, applications.now() / 1e9, arguments, run.out(), run.err()),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            assertThat(run.code()).as("%s", run).isZero();
            return run;
        }

        private void work(int calls) {
            assertThat(applications.awaitCalls(calls, TIMEOUT)).isEmpty();
        }

        private void check(String operation) {
            List<String> failures = applications.readEverything(TIMEOUT);
            List<String> violations = applications.audit().violations().stream()
                    .map(ContentViolation::describe)
                    .toList();
            assertThat(Lists.concat(violations, failures))
                    .as("after %s", operation)
                    .isEmpty();
        }
    }
}
