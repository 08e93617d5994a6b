package io.stretchc.recovery.plan.hosts;

import static io.stretchc.recovery.plan.hosts.Inventories.EMEA;
import static io.stretchc.recovery.plan.hosts.Inventories.US;
import static io.stretchc.recovery.plan.hosts.Inventories.locationsOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.InstalledServer.State;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.ClusterAction.AttestLost;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The sites us and emea each have a cluster. */
class LostClusterHostsTest {
    private static final String TEXT = Inventories.TEXT
            .replace("- name: us\n", "- name: us\n    cluster: US\n")
            .replace("- name: emea\n", "- name: emea\n    cluster: EMEA\n");
    private static final ResolvedTopology TOPOLOGY = Topologies.resolve(TEXT);
    private static final ClusterSnapshot STOPPED = ClusterSnapshot.ofStoppedCluster(TOPOLOGY.backbone());
    private static final PlanInput INPUT = new PlanInput(TOPOLOGY, Topologies.source(TEXT), STOPPED, "sha256:s", null);
    private static final SiteName SITE = new SiteName("us");

    private final Inventories hosts =
            new Inventories().install(EMEA, State.RUNNING, 0).install(US, State.FENCED, 0);

    @Test
    void onlyServersThatWereLostWithTheirWholeClusterReturnWithTheirStores() {
        hosts.declareLost(List.of("us_1"), 1);
        assertThat(view().findAbsentMembers(STOPPED)).isEmpty();

        hosts.declareLost(US, 2);
        assertThat(view().findAbsentMembers(STOPPED)).isEqualTo(locationsOf(US));
        assertThat(view().findLostScope()).isEqualTo(SITE);
        assertThat(new LostClusterHosts(Inventories.TOPOLOGY, hosts.build()).findAbsentMembers(STOPPED))
                .isEmpty();
    }

    @Test
    void anInterruptedReturnContinuesWithTheOtherServers() {
        hosts.declareLost(US, 1).install(List.of("us_1"), State.RUNNING, 1);

        assertThat(view().findAbsentMembers(STOPPED)).isEqualTo(locationsOf(List.of("us_2", "us_3")));
        assertThat(view().findLostScope().text()).isEqualTo("us_2,us_3");
    }

    @Test
    void aReturnIsRefusedWhileAStoreIsEmpty() {
        Plan start = LostSite.planned(
                Planner.plan(INPUT, new Scenario.Start(locationsOf(US), /* isFirstDeployment= */ false, null)));
        hosts.declareLost(US, 1).withData(List.of("us_1", "us_3"));

        assertThat(view().findMissingStores(start).orElseThrow().problem())
                .contains("us_2")
                .doesNotContain("us_1");
        hosts.withData(US);
        assertThat(view().findMissingStores(start)).isEmpty();
    }

    @Test
    void anAttestedChangeRecordsTheLossOnce() {
        var attestation = new Step(
                new StepId("attest"),
                new AttestLost(SITE),
                List.of(),
                List.of(),
                Duration.ofMinutes(1),
                Risk.SAFE,
                "nothing",
                new ByHand("check"),
                "A reason.");

        assertThat(actionsOfChange(List.of())).isEmpty();
        assertThat(actionsOfChange(List.of(attestation)))
                .containsExactly(attestation.action(), new FenceServers(locationsOf(US), FenceServers.Cause.FAILOVER));
        hosts.declareLost(US, 1);
        assertThat(actionsOfChange(List.of(attestation))).containsExactly(attestation.action());
    }

    private List<Action> actionsOfChange(List<Step> steps) {
        Plan empty = Plan.empty(INPUT, "A change.");
        Scenario change = new Scenario.Converge(
                        List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of())
                .withLostServers(ServerLocation.names(locationsOf(US)));
        var plan = new Plan(
                change,
                empty.cluster(),
                empty.version(),
                empty.topology(),
                empty.snapshot(),
                empty.strategy(),
                empty.losses(),
                empty.consumers(),
                empty.messageEffects(),
                null,
                List.of(),
                steps,
                empty.accounts(),
                empty.limits());
        return new HostSteps(INPUT, hosts.build(), version -> List.of())
                .addTo(new PlanResult.Planned(plan)).plan().steps().stream()
                        .map(Step::action)
                        .toList();
    }

    private LostClusterHosts view() {
        return new LostClusterHosts(TOPOLOGY, hosts.build());
    }
}
