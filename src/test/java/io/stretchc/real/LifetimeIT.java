package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.lab.ledger.ContentViolation;
import io.stretchc.lab.load.CheckedApplications;
import io.stretchc.lab.load.CheckedStream;
import io.stretchc.lab.load.LedgerFile;
import io.stretchc.lab.nats.CheckedConnections;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One cluster in three sites goes through drawn operations, while the {@link CheckedApplications} work. After each,
 * {@code verify} must pass, the next plan must be empty, and the applications must find what their own calls imply.
 *
 * <p>{@code -Dlifetime.seed=N} and {@code -Dlifetime.operations=N} select another run.
 */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class LifetimeIT {
    private static final System.Logger LOG = System.getLogger(LifetimeIT.class.getName());
    private static final long SEED = Long.getLong("lifetime.seed", 1);
    private static final int OPERATIONS = Integer.getInteger("lifetime.operations", 5);
    private static final List<String> VERSIONS = List.of("2.12.15", "2.14.11", "2.15.4");
    private static final List<String> DATA_SITES = List.of("east", "west");
    private static final Duration CALL_INTERVAL = Duration.ofMillis(300);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path home = Path.of("");

    /** Each ends with all servers in service. A site is lost twice as often as anything else happens. */
    private enum Operation {
        LOSE_SITE,
        LOSE_SITE_AGAIN,
        DRAIN,
        UPGRADE,
        CHANGE_STREAM
    }

    @Test
    void everyOperationFinishesItsJob() throws Exception {
        try (var cluster = SharedCluster.ofThreeSites(VERSIONS.get(0), home, LifetimeIT::withOwnPorts);
                var connections = CheckedConnections.toCluster(cluster.credentialsOf("app"), 3, List.of());
                var ledger = LedgerFile.create(home.resolve("applications.jsonl"));
                var applications = new CheckedApplications(
                        new CheckedApplications.Settings(CheckedStream.OF_ONE_CLUSTER, "APP", SEED, CALL_INTERVAL),
                        connections::transportFor,
                        ledger,
                        System::nanoTime,
                        Instant.now())) {
            var life = new Life(cluster, applications);
            assertThat(applications.awaitCalls(5, TIMEOUT)).isEmpty();
            life.converge("the deployment");
            var random = new Random(SEED);
            var deck = new ArrayList<Operation>();
            for (int number = 1; number <= OPERATIONS; number++) {
                if (deck.isEmpty()) {
                    deck.addAll(List.of(Operation.values()));
                }
                life.perform(deck.remove(random.nextInt(deck.size())), DATA_SITES.get(random.nextInt(2)), number);
            }
        }
    }

    private static String withOwnPorts(String text) {
        return text.replaceAll("(client: |cluster: |:)279", "$1237");
    }

    private static final class Life {
        private final SharedCluster cluster;
        private final CheckedApplications applications;
        private final Map<String, Integer> generations = new HashMap<>();
        private int upgrades;

        Life(SharedCluster cluster, CheckedApplications applications) {
            this.cluster = cluster;
            this.applications = applications;
        }

        void perform(Operation operation, String site, int number) throws IOException {
            String name = "operation %d of seed %d: %s, %s".formatted(number, SEED, operation, site);
            LOG.log(System.Logger.Level.INFO, name);
            switch (operation) {
                case LOSE_SITE, LOSE_SITE_AGAIN -> loseAndRebuild(site, name);
                case DRAIN -> {
                    cluster.planOnceAndApply("--drain", nameOf(site, 2));
                    checkApplications(name);
                    converge(name);
                }
                case UPGRADE -> upgradeOrRestart(name);
                case CHANGE_STREAM -> {
                    cluster.edit(text -> text.replaceFirst(
                            "name: ORDERS,( max_age: \\w+,)?", "name: ORDERS, max_age: " + number + "h,"));
                    converge(name);
                }
            }
        }

        private String nameOf(String site, int number) {
            int generation = generations.getOrDefault(site, 0);
            return site + "_" + number + (generation == 0 ? "" : "." + generation);
        }

        private void loseAndRebuild(String site, String name) throws IOException {
            cluster.killProcesses(List.of(nameOf(site, 1), nameOf(site, 2)));
            cluster.planAndApply("--lost", site); // refused until the survivors have elected their leaders
            checkApplications("the failover of " + name);
            assertNothingLeft(name, "--lost", site);

            cluster.planOnceAndApply();
            int generation = generations.merge(site, 1, Integer::sum);
            cluster.edit(text -> text.replaceAll(
                    "(name: " + site + "_\\d,)( generation: \\d+,)?", "$1 generation: " + generation + ","));
            check(name);
        }

        private void upgradeOrRestart(String name) throws IOException {
            if (upgrades + 1 < VERSIONS.size()) {
                String version = VERSIONS.get(++upgrades);
                cluster.planOnceAndApply("--upgrade-to", version);
                cluster.edit(text -> text.replaceFirst("server_version: .*", "server_version: " + version));
            } else {
                cluster.planOnceAndApply("--restart");
            }
            check(name);
        }

        void converge(String name) throws IOException {
            cluster.planOnceAndApply();
            check(name);
        }

        private void check(String name) {
            CommandRun verification = cluster.stretchc("verify");
            assertThat(verification.code())
                    .as("after %s: %s", name, verification)
                    .isZero();
            assertNothingLeft(name);
            checkApplications(name);
        }

        private void assertNothingLeft(String name, String... options) {
            assertThat(cluster.stretchc("plan", options).toString())
                    .as("after %s", name)
                    .contains("No changes");
        }

        private void checkApplications(String name) {
            assertThat(applications.awaitCalls(3, TIMEOUT)).as("after %s", name).isEmpty();
            List<String> failures = applications.readEverything(TIMEOUT);
            List<String> violations = applications.audit().violations().stream()
                    .map(ContentViolation::describe)
                    .toList();
            assertThat(Lists.concat(violations, failures)).as("after %s", name).isEmpty();
        }
    }
}
