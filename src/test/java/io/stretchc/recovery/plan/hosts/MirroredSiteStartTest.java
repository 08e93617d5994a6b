package io.stretchc.recovery.plan.hosts;

import static io.stretchc.recovery.plan.hosts.Inventories.EMEA;
import static io.stretchc.recovery.plan.hosts.Inventories.US;
import static io.stretchc.recovery.plan.hosts.Inventories.locationsOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.InstalledServer.State;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.Witnesses;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.hosts.HostDiagnosis.StartDecision;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The start of a site whose hosts cannot know whether the other site has become the primary. */
class MirroredSiteStartTest {
    private static final String TEXT = Inventories.TEXT.replace(
            "server_version: 2.12.15",
            "server_version: 2.15.4, mirroring: { primary: us, authorization: { user: link, password: { env: LINK } } }");
    private static final ResolvedTopology SITE = MirroredTopology.of(
                    Topologies.resolve(TEXT).source())
            .orElseThrow()
            .resolve(SiteView.denyingWrites(new SiteName("us")));

    @Test
    void aFirstDeploymentDeniesNothing() {
        assertThat(decide(site()).deniesWrites()).isFalse();
    }

    @Test
    void allServersGetTheDenialBeforeOneStarts() {
        Inventories hosts = site().install(US, State.INTERRUPTED, 0).withData(US);

        Plan plan = plan(hosts);

        assertThat(plan.scenario().deniesWrites()).isTrue();
        assertThat(plan.steps().get(0).action()).isInstanceOf(PrepareServers.class);
        assertThat(plan.steps().get(0).action().preparedServers()).isEqualTo(locationsOf(US));
    }

    @Test
    void aServerThatWaitsForItsDiskGetsTheDenialToo() {
        Inventories hosts = site().install(US, State.INTERRUPTED, 0).withData(US.subList(0, 2));

        Plan plan = addHostSteps(hosts);

        assertThat(decide(hosts).locations()).isEqualTo(locationsOf(US.subList(0, 2)));
        assertThat(plan.steps().get(0).action().preparedServers()).isEqualTo(locationsOf(US));
    }

    @Test
    void fencedServersStartOnlyWithWritesDenied() {
        Inventories hosts = site().install(US, State.FENCED, 0).withData(US);
        var unrestricted = new Scenario.Start(locationsOf(US), /* isFirstDeployment= */ false, null);

        assertThat(plan(hosts).scenario())
                .isEqualTo(new Scenario.Start(
                        locationsOf(US), /* isFirstDeployment= */ false, null, /* deniesWrites= */ true));
        assertThat(diagnose(hosts).findObstacle(unrestricted))
                .map(Refusal::reason)
                .contains(Refusal.Reason.LOST_SERVER_RUNNING);
    }

    @Test
    void aServerThatRunsWithoutAQuorumIsFencedBeforeTheOthersGiveItOne() {
        Inventories hosts = site().install(US, State.FENCED, 0)
                .install(List.of("us_2"), State.RUNNING, 0)
                .withData(US);

        Plan plan = plan(hosts);

        assertThat(plan.steps().get(0).action())
                .isEqualTo(new FenceServers(locationsOf(List.of("us_2")), FenceServers.Cause.PARTITIONED));
        assertThat(plan.steps().get(1).action().preparedServers()).isEqualTo(locationsOf(US));
    }

    @Test
    void serversThatHaveAQuorumKeepRunningWhileAFencedOneStarts() {
        Inventories hosts = site().install(US, State.RUNNING, 0)
                .install(List.of("us_3"), State.FENCED, 0)
                .withData(US);

        assertThat(decide(hosts).locations()).isEqualTo(locationsOf(List.of("us_3")));
        assertThat(plan(hosts).steps()).noneMatch(step -> step.action() instanceof FenceServers);
    }

    @Test
    void aServerOfARunningSiteStartsAsItWas() {
        Inventories hosts = site().install(US, State.RUNNING, 0)
                .install(List.of("us_3"), State.INTERRUPTED, 0)
                .withData(US);

        assertThat(decide(hosts).deniesWrites()).isFalse();
    }

    @Test
    void anUnreachableHostRulesOutTheStartBecauseItCannotGetTheDenial() {
        Inventories hosts = site().install(US, State.FENCED, 0).withData(US).cutOff(List.of("us_3"));

        assertThat(diagnose(hosts).decideStart(null)).isInstanceOf(StartDecision.Impossible.class);
    }

    @Test
    void theOtherServersStartWithWritesDeniedWhenTheOperatorNamesOneThatIsDown() {
        Inventories hosts = site().install(US, State.FENCED, 0).withData(US).cutOff(List.of("us_3"));
        SiteName absent = FailureScope.encode(List.of("us_3"));

        Scenario.Start start = ((StartDecision.Possible) diagnose(hosts).decideStart(absent)).scenario();
        Plan plan = new HostSteps(input(), hosts.build(), version -> List.of())
                .addTo((PlanResult.Planned) Planner.plan(input().withFailureScope(absent), start))
                .plan();

        assertThat(start.deniesWrites()).isTrue();
        assertThat(plan.sitesToAttest()).containsExactly(absent);
        assertThat(plan.steps()).anyMatch(step -> step.byHand().toString().contains("cannot boot"));
        assertThat(plan.needsRunningCluster()).isFalse();
        assertThat(plan.steps())
                .flatMap(step -> step.action().preparedServers())
                .isEqualTo(locationsOf(US.subList(0, 2)));
    }

    @Test
    void aHostThatCanReturnByItselfRulesOutTheStart() {
        Inventories hosts = site().install(US, State.FENCED, 0).withData(US).cutOff(List.of("us_3"));

        assertThat(diagnose(hosts).decideStartUntilReturn(FailureScope.encode(List.of("us_3"))))
                .isInstanceOf(StartDecision.Impossible.class);
    }

    @Test
    void aSavedStartWithoutTheDenialIsRefusedOnceTheWholeSiteHasStopped() {
        var saved = new Scenario.Start(locationsOf(List.of("us_3")), /* isFirstDeployment= */ false, null);

        assertThat(diagnose(site().install(US, State.INTERRUPTED, 0).withData(US))
                        .findObstacle(saved))
                .map(Refusal::reason)
                .contains(Refusal.Reason.UNFINISHED);
    }

    @Test
    void theOnlyServerOfASiteNeverStartsByItself() {
        String text = TEXT.replaceAll("(?m)^.*name: (us|emea)_[23].*\\n", "").replace("replicas: 3", "replicas: 1");
        ClusterModel cluster = MirroredTopology.of(Topologies.resolve(text).source())
                .orElseThrow()
                .resolve(SiteView.ofServers(new SiteName("us")))
                .backbone();

        assertThat(Witnesses.of(cluster.servers().get(0), cluster)).contains(new Witnesses(List.of()));
    }

    private static Inventories site() {
        return new Inventories().cutOff(EMEA);
    }

    private static HostDiagnosis diagnose(Inventories hosts) {
        return new HostDiagnosis(SITE, hosts.build());
    }

    private static Scenario.Start decide(Inventories hosts) {
        return ((StartDecision.Possible) diagnose(hosts).decideStart(null)).scenario();
    }

    private static PlanInput input() {
        return new PlanInput(
                SITE, Topologies.source(TEXT), ClusterSnapshot.ofStoppedCluster(SITE.backbone()), "sha256:s", null);
    }

    private static Plan addHostSteps(Inventories hosts) {
        Plan start = LostSite.planned(Planner.plan(input(), decide(hosts)));
        return new HostSteps(input(), hosts.build(), version -> List.of())
                .addTo(new PlanResult.Planned(start))
                .plan();
    }

    /** Returns the plan, which has passed the simulation. */
    private static Plan plan(Inventories hosts) {
        return LostSite.planned(new PlanVerifier().verify(input(), new PlanResult.Planned(addHostSteps(hosts))));
    }
}
