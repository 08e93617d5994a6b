package io.stretchc.recovery.plan.hosts;

import static io.stretchc.recovery.plan.hosts.Inventories.ALL;
import static io.stretchc.recovery.plan.hosts.Inventories.EMEA;
import static io.stretchc.recovery.plan.hosts.Inventories.TOPOLOGY;
import static io.stretchc.recovery.plan.hosts.Inventories.US;
import static io.stretchc.recovery.plan.hosts.Inventories.locationsOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.InstalledServer.State;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.ApprovalLimits.Allowance;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.CreateStream;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HostStepsTest {
    private static final PlanInput STOPPED = new PlanInput(
            TOPOLOGY,
            Topologies.source(Inventories.TEXT),
            ClusterSnapshot.ofStoppedCluster(TOPOLOGY.backbone()),
            "sha256:s",
            null);

    @Test
    void firstDeploymentPreparesAllHostsBeforeItStartsAServer() {
        Plan plan = addHostSteps(STOPPED, new Inventories(), planStart(new Inventories()));

        assertThat(plan.steps().get(0).action())
                .isEqualTo(new PrepareServers(
                        locationsOf(ALL), new ServerVersion(2, 12, 15), /* isFirstDeployment= */ true));
        assertThat(actionsOf(plan).filter(StartServer.class::isInstance))
                .hasSize(6)
                .noneMatch(Action::needsEmptyStore);
        assertThat(actionsOf(plan)).anyMatch(CreateStream.class::isInstance);
        assertThat(plan.steps()).allMatch(step -> step.risk() != Risk.IRREVERSIBLE);
    }

    @Test
    void startAfterAPowerFailureKeepsStoresAndCreatesNoStream() {
        Plan plan = addHostSteps(STOPPED, Inventories.afterPowerFailure(), planStart(Inventories.afterPowerFailure()));

        assertThat(actionsOf(plan).filter(StartServer.class::isInstance))
                .hasSize(6)
                .noneMatch(Action::needsEmptyStore);
        assertThat(actionsOf(plan))
                .noneMatch(action -> action instanceof CreateStream || action instanceof PrepareServers);
    }

    @Test
    void theLimitsOfTheApprovalAreKept() {
        Plan plan = planStart(new Inventories()).withAllowance(Allowance.REPLICATE_INTEREST_STREAMS);

        assertThat(addHostSteps(STOPPED, new Inventories(), plan).limits()).isEqualTo(plan.limits());
    }

    @Test
    void failoverRecordsTheLossAfterTheChecksAndBeforeAnyOtherChange() {
        var input = new PlanInput(
                LostSite.RICH, LostSite.SOURCE, LostSite.of("2.12.15").snapshot(), "sha256:s", null);
        Plan failover = LostSite.recover("2.12.15");

        List<Action> actions = actionsOf(addHostSteps(input, new Inventories().cutOff(US), failover))
                .toList();

        FenceServers fence = actions.stream()
                .filter(FenceServers.class::isInstance)
                .map(FenceServers.class::cast)
                .findFirst()
                .orElseThrow();
        assertThat(fence.cause()).isEqualTo(FenceServers.Cause.FAILOVER);
        assertThat(ServerLocation.names(fence.fencedServers()))
                .extracting(ServerName::text)
                .containsExactlyElementsOf(US);
        assertThat(actions.subList(0, actions.indexOf(fence)))
                .isNotEmpty()
                .noneMatch(action -> action.is(Trait.NEEDS_DRIVER));
        assertThat(actions)
                .filteredOn(action -> !action.equals(fence))
                .containsExactlyElementsOf(actionsOf(failover).toList());
    }

    @Test
    void lostHostsThatHaveReturnedAreFencedOnce() {
        Inventories hosts =
                Inventories.afterPowerFailure().install(EMEA, State.RUNNING, 0).declareLost(US, 1);
        assertThat(actionsOf(planUpdate(hosts)))
                .containsExactly(new FenceServers(locationsOf(US), FenceServers.Cause.RETURNED));

        assertThat(planUpdate(hosts.install(US, State.FENCED, 0)).steps()).isEmpty();
    }

    @Test
    void stoppingAPartitionedSiteNeedsApprovalByPlanId() {
        Plan plan = new HostSteps(STOPPED, new Inventories().build(), version -> List.of())
                .planFencing(locationsOf(US), FenceServers.Cause.PARTITIONED);

        assertThat(plan.isPointOfNoReturn(plan.steps().get(0))).isTrue();
    }

    private static Plan planStart(Inventories hosts) {
        var decision =
                (HostDiagnosis.StartDecision.Possible) new HostDiagnosis(TOPOLOGY, hosts.build()).decideStart(null);
        return LostSite.planned(Planner.plan(STOPPED, decision.scenario()));
    }

    private static Plan planUpdate(Inventories hosts) {
        return new HostSteps(STOPPED, hosts.build(), version -> List.of()).planUpdate();
    }

    /** Also checks that the plan can be saved and read again. */
    private static Plan addHostSteps(PlanInput input, Inventories hosts, Plan plan) {
        return LostSite.planned(
                new HostSteps(input, hosts.build(), version -> List.of()).addTo(new PlanResult.Planned(plan)));
    }

    private static Stream<Action> actionsOf(Plan plan) {
        return plan.steps().stream().map(Step::action);
    }
}
