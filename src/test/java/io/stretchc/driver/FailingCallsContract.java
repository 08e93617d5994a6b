package io.stretchc.driver;

import static io.stretchc.driver.SimulatedServers.FATAL_LIMIT;
import static io.stretchc.driver.SimulatedServers.FIRST_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.CallFaults.Fault;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Makes each call of each operation go wrong in turn. An earlier plan has changed a limit, and must never be undone. */
public abstract class FailingCallsContract {
    private static final String NAME = "east-0";
    private static final ServerName SERVER = new ServerName(NAME);
    protected static final int OLD_LIMIT = 222;
    private static final int NEW_LIMIT = 333;
    private static final ConfigureServer RELOAD = new ConfigureServer(SERVER, List.of("ha:1"), /* restart= */ false);
    private static final ConfigureServer RESTART = new ConfigureServer(SERVER, List.of("ha:1"), /* restart= */ true);
    private static final boolean REACHABLE = true;

    private SimulatedServers cluster = deploy();

    protected abstract SimulatedServers deploy();

    @ParameterizedTest
    @EnumSource
    void aNewFileIsInstalledOrNot(Fault fault) {
        failEachCall(fault, NEW_LIMIT, driver -> driver.configure(RELOAD, REACHABLE), outcome -> {
            assertThat(installedLimit())
                    .isIn(outcome instanceof Outcome.Acted ? Set.of(NEW_LIMIT) : Set.of(OLD_LIMIT, NEW_LIMIT));
        });
    }

    @ParameterizedTest
    @EnumSource
    void aServerThatMayBeUpIsNotRolledBack(Fault fault) {
        failEachCall(fault, NEW_LIMIT, driver -> driver.configure(RESTART, REACHABLE), outcome -> {
            assertThat(outcome.toString()).doesNotContain("rolled back", "did not come up");
            assertThat(runningLimit())
                    .isIn(outcome instanceof Outcome.Acted ? Set.of(NEW_LIMIT) : Set.of(OLD_LIMIT, NEW_LIMIT));
            assertThat(installedLimit()).isGreaterThanOrEqualTo(runningLimit());
        });
    }

    @ParameterizedTest
    @EnumSource
    @Tag("exhaustive")
    void aRestartKeepsTheFile(Fault fault) {
        failEachCall(
                fault,
                OLD_LIMIT,
                driver -> driver.restart(new RestartServer(SERVER, Role.SERVER), REACHABLE),
                outcome -> assertThat(List.of(installedLimit(), runningLimit())).containsOnly(OLD_LIMIT));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("exhaustive")
    void aServerThatCannotStartIsRolledBackByThisRunOrTheNext(Fault fault) {
        Function<ServerRuntime, Outcome> operation = driver -> driver.configure(RESTART, REACHABLE);
        String rolledBack = "runs as it did before this plan";
        forEachFailedCall(fault, FATAL_LIMIT, operation, outcome -> {
            assertThat(outcome).isInstanceOf(Outcome.Failed.class);
            assertThat(installedLimit()).isIn(OLD_LIMIT, FATAL_LIMIT);
            if (!outcome.toString().contains(rolledBack)) {
                assertThat(cluster.apply("plan", FATAL_LIMIT, operation).toString())
                        .contains(rolledBack);
            }
            assertThat(List.of(installedLimit(), runningLimit())).containsOnly(OLD_LIMIT);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aServerIsReportedAsStoppedOnlyIfItIs(Fault fault) {
        failEachCall(fault, OLD_LIMIT, driver -> driver.stop(new StopServer(SERVER, Role.SERVER)), outcome -> {
            assertThat(runningLimit()).isIn(outcome instanceof Outcome.Acted ? Set.of(0) : Set.of(0, OLD_LIMIT));
        });
    }

    @ParameterizedTest
    @EnumSource
    @Tag("exhaustive")
    void aStoppedServerStartsWithItsLastFile(Fault fault) {
        var start = new StartServer(SERVER, Role.SERVER, new SiteName("east"), /* blank= */ false);
        failEachCall(
                fault,
                NEW_LIMIT,
                driver -> {
                    Outcome stop = driver.stop(new StopServer(SERVER, Role.SERVER));
                    return stop instanceof Outcome.Acted ? driver.start(start) : stop;
                },
                outcome -> assertThat(runningLimit())
                        .isIn(outcome instanceof Outcome.Acted ? Set.of(OLD_LIMIT) : Set.of(0, OLD_LIMIT)));
    }

    @ParameterizedTest
    @EnumSource
    void fencingSucceedsOnlyWhenEverySiteHasTheRecord(Fault fault) {
        failEachCall(
                fault,
                OLD_LIMIT,
                driver -> driver.fence(new FenceServers(cluster.serversOfEast(), FenceServers.Cause.FAILOVER)),
                outcome -> {
                    if (outcome instanceof Outcome.Acted) {
                        assertThat(runningLimit()).isZero();
                        assertThat(List.of("east-0", "east-1", "east-2")).allMatch(cluster::isLossRecorded);
                    }
                });
    }

    @Test
    void aPlanDoesNotRevertTheChangeOfAnother() {
        changeLimitInAnEarlierPlan();

        assertThat(cluster.<Boolean>apply("plan", OLD_LIMIT, driver -> driver.revert(SERVER)))
                .isFalse();
        assertThat(installedLimit()).isEqualTo(OLD_LIMIT);
        assertThat(cluster.<Boolean>apply("earlier", OLD_LIMIT, driver -> driver.revert(SERVER)))
                .isTrue();
        assertThat(installedLimit()).isEqualTo(FIRST_LIMIT);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("exhaustive")
    void otherChangesKeepTheInstalledSettings(Fault fault) {
        var version = ServerVersion.parse("2.12.15").orElseThrow();
        List<Function<ServerRuntime, Outcome>> operations = List.of(
                driver -> driver.retag(new RetagServer(SERVER, List.of("ha:2"))),
                driver -> driver.upgrade(
                        new UpgradeServer(SERVER, Role.SERVER, version, version, /* usesFeatureFlag= */ true),
                        REACHABLE),
                driver -> driver.prepare(
                        new PrepareServers(cluster.serversOfEast(), version, /* isFirstDeployment= */ false)),
                driver -> driver.reload(SERVER));
        operations.forEach(operation -> failEachCall(
                fault,
                NEW_LIMIT,
                operation,
                outcome -> assertThat(List.of(installedLimit(), runningLimit())).containsOnly(OLD_LIMIT)));
    }

    /** Checks the outcome of each run with a fault, and that of the next run, which must succeed. */
    protected final void failEachCall(
            Fault fault, int limit, Function<ServerRuntime, Outcome> operation, Consumer<Outcome> check) {
        forEachFailedCall(fault, limit, operation, outcome -> {
            check.accept(outcome);
            Outcome repeated = cluster.apply("plan", limit, operation);
            assertThat(repeated).isInstanceOf(Outcome.Acted.class);
            check.accept(repeated);
        });
    }

    private void forEachFailedCall(
            Fault fault, int limit, Function<ServerRuntime, Outcome> operation, Consumer<Outcome> check) {
        for (int call = 0; ; call++) {
            cluster = deploy();
            changeLimitInAnEarlierPlan();
            cluster.faults().failCall(call, fault);
            Outcome outcome = cluster.apply("plan", limit, operation);
            if (!cluster.faults().end()) {
                assertThat(call).as("calls of the operation").isGreaterThan(1);
                return;
            }
            assertThatCode(() -> check.accept(outcome))
                    .as("call %s: %s", call, outcome)
                    .doesNotThrowAnyException();
        }
    }

    private void changeLimitInAnEarlierPlan() {
        Outcome outcome = cluster.apply("earlier", OLD_LIMIT, driver -> driver.configure(RESTART, REACHABLE));
        assertThat(outcome).isInstanceOf(Outcome.Acted.class);
    }

    protected final SimulatedServers cluster() {
        return cluster;
    }

    private int installedLimit() {
        return cluster.installedLimit(NAME);
    }

    protected final int runningLimit() {
        return cluster.runningLimit(NAME);
    }
}
