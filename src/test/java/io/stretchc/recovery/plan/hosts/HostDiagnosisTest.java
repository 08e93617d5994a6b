package io.stretchc.recovery.plan.hosts;

import static io.stretchc.recovery.plan.hosts.Inventories.ALL;
import static io.stretchc.recovery.plan.hosts.Inventories.EMEA;
import static io.stretchc.recovery.plan.hosts.Inventories.TOPOLOGY;
import static io.stretchc.recovery.plan.hosts.Inventories.US;
import static io.stretchc.recovery.plan.hosts.Inventories.locationsOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.InstalledServer.State;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.hosts.HostDiagnosis.StartDecision;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HostDiagnosisTest {
    private static final Scenario.Start FIRST_DEPLOYMENT =
            new Scenario.Start(locationsOf(ALL), /* isFirstDeployment= */ true, null);

    @Test
    void emptyHostsGetAFirstDeployment() {
        assertThat(decide(new Inventories(), null)).isEqualTo(new StartDecision.Possible(FIRST_DEPLOYMENT));
    }

    @Test
    void oneUnreachableHostRulesOutAFirstDeploymentEvenIfItsSiteIsCalledLost() {
        assertRefused(decide(new Inventories().cutOff(List.of("us_2")), null), Reason.HOST_UNREACHABLE);
        assertRefused(decide(new Inventories().cutOff(US), new SiteName("us")), Reason.HOST_UNREACHABLE);
    }

    @Test
    void oneStoreWithDataRulesOutAFirstDeployment() {
        Inventories hosts = new Inventories().withData(List.of("emea_3"));

        assertRefused(decide(hosts, null), Reason.UNMANAGED_STORE);
        assertThat(diagnose(hosts).findObstacle(FIRST_DEPLOYMENT))
                .map(Refusal::reason)
                .contains(Reason.UNMANAGED_STORE);
    }

    @Test
    void firstDeploymentNeedsADeclaredVersion() {
        ResolvedTopology unversioned = Topologies.resolve(Inventories.TEXT.replace(", server_version: 2.12.15", ""));

        assertRefused(new HostDiagnosis(unversioned, new Inventories().build()).decideStart(null), Reason.VERSIONS);
    }

    @Test
    void interruptedFirstDeploymentContinues() {
        Inventories hosts = new Inventories()
                .install(ALL, State.AWAITING_FIRST_START, 0)
                .install(US, State.RUNNING, 0)
                .withData(US);

        assertThat(decide(hosts, null)).isEqualTo(new StartDecision.Possible(FIRST_DEPLOYMENT));
    }

    @Test
    void allServersStartAfterAPowerFailure() {
        assertStarts(decide(Inventories.afterPowerFailure(), null), ALL);
    }

    @Test
    void serverWithAnEmptyStoreDoesNotStartAfterAPowerFailure() {
        Inventories hosts = new Inventories()
                .install(ALL, State.INTERRUPTED, 0)
                .withData(US)
                .withData(List.of("emea_1"));

        assertStarts(decide(hosts, null), List.of("us_1", "us_2", "us_3", "emea_1"));
    }

    @Test
    void siteDoesNotStartAloneBecauseTheOtherMayHaveDeclaredItLost() {
        Inventories hosts = Inventories.afterPowerFailure().declareLost(US, 1).cutOff(EMEA);

        assertRefused(decide(hosts, null), Reason.HOST_UNREACHABLE);
    }

    @Test
    void siteStartsAloneWhenTheOperatorNamesTheOther() {
        assertStarts(decide(Inventories.afterPowerFailure().cutOff(US), new SiteName("us")), EMEA);
    }

    @Test
    void lostServersStayStoppedWhetherOrNotTheirHostsAreReachable() {
        assertStarts(decide(Inventories.afterPowerFailure().declareLost(US, 1), null), EMEA);
        assertStarts(decide(Inventories.afterPowerFailure().declareLost(US, 1).cutOff(US), null), EMEA);
    }

    @Test
    void savedStartIsRefusedAfterAFailover() {
        var saved = new Scenario.Start(locationsOf(ALL), /* isFirstDeployment= */ false, null);

        assertThat(diagnose(Inventories.afterPowerFailure().declareLost(US, 1)).findObstacle(saved))
                .map(Refusal::reason)
                .contains(Reason.LOST_SERVER_RUNNING);
    }

    @Test
    void restoredServerIsLostAgainOnlyByALaterFailover() {
        Inventories hosts = Inventories.afterPowerFailure().declareLost(US, 1).install(US, State.INTERRUPTED, 1);
        assertStarts(decide(hosts, null), ALL);

        assertStarts(decide(hosts.declareLost(US, 2), null), EMEA);
        assertThat(hosts.build().epoch()).isEqualTo(2);
    }

    private static HostDiagnosis diagnose(Inventories hosts) {
        return new HostDiagnosis(TOPOLOGY, hosts.build());
    }

    private static StartDecision decide(Inventories hosts, @Nullable SiteName absent) {
        return diagnose(hosts).decideStart(absent);
    }

    private static void assertStarts(StartDecision decision, List<String> servers) {
        assertThat(decision).isInstanceOfSatisfying(StartDecision.Possible.class, possible -> {
            assertThat(possible.scenario().isFirstDeployment()).isFalse();
            assertThat(possible.scenario().locations()).containsExactlyInAnyOrderElementsOf(locationsOf(servers));
        });
    }

    private static void assertRefused(StartDecision decision, Reason reason) {
        assertThat(decision)
                .isInstanceOfSatisfying(
                        StartDecision.Impossible.class,
                        impossible -> assertThat(impossible.refusal().reason()).isEqualTo(reason));
    }
}
