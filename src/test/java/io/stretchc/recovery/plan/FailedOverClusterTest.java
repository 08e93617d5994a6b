package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.diagnosis.Decision;
import io.stretchc.recovery.plan.diagnosis.DecisionRule;
import io.stretchc.recovery.plan.diagnosis.ScenarioSelector;
import io.stretchc.recovery.run.PlannedEnd;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UpgradeServer;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster that has failed over from the site {@code us} takes every other operation. All plans are simulated. */
class FailedOverClusterTest {
    private static final SiteName US = new SiteName("us");
    private static final List<ServerName> LOST = names("us_1", "us_2", "us_3");
    private static final String ANY_VERSION = LostSite.TEXT.replaceFirst("  server_version: .*\n", "");
    private static final ResolvedTopology UNCHANGED = Topologies.resolve(ANY_VERSION);
    private static final ResolvedTopology EDITED =
            Topologies.resolve(ANY_VERSION.replace("replicas: 3, placement: ha1 }\n", """
            replicas: 3, placement: ha1, max_age: 1h }
              - { name: events, account: APP, subjects: ["events.>"], replicas: 3, placement: ha1 }
              - { name: wide, account: APP, subjects: ["wide.>"], replicas: 5 }
            """));

    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.3"})
    private @interface ForEachTechnique {}

    @ForEachTechnique
    void repeatingTheFailoverPlansNothing(String version) {
        PlanResult result =
                selector(UNCHANGED, AfterRecovery.recovered(version), Set.of()).planWithout(US);

        assertThat(LostSite.nothingToDo(result)).contains("is complete");
    }

    @ForEachTechnique
    void repeatingTheFailoverPlansTheEditsAndDefersWhatNeedsTheSite(String version) {
        World failedOver = AfterRecovery.recovered(version);

        PlanResult result = selector(EDITED, failedOver, Set.of()).planWithout(US);

        Plan plan = LostSite.planned(result);
        assertThat(LostSite.ids(plan))
                .filteredOn(id -> !id.equals("lead-meta"))
                .containsExactly("census", "create-APP-events", "edit-APP-foo", "verify");
        assertThat(plan.losses()).noneMatch(loss -> loss.impact().hasNoSurvivor());
        assertThat(plan.warnings()).anyMatch(warning -> warning.contains("`APP/wide` cannot be created"));
        World end = AfterRecovery.after(failedOver, plan);
        assertThat(end.streams().get(new StreamId("APP", "events")))
                .extracting(StreamGroup::tags)
                .isEqualTo(List.of("dc:2"));
        assertThat(violations(EDITED, plan, end)).isEmpty();
    }

    @ForEachTechnique
    void theFailbackPassesItsVerificationWithoutTheEdits(String version) {
        World failedOver = withoutUnrecoveredStream(AfterRecovery.recovered(version));
        ScenarioSelector selector = selector(EDITED, failedOver, Set.of());

        Decision decision = selector.decide();

        Plan failback = ((Recommendation.Proposal) decision.recommendation()).plan();
        assertThat(failback.scenario()).isEqualTo(new Scenario.Restore(US));
        assertThat(failback.losses()).noneMatch(loss -> loss.impact().hasNoSurvivor());
        assertThat(failback.warnings()).anyMatch(warning -> warning.contains("`APP/events`, `APP/wide` do not exist"));
        assertThat(violations(EDITED, failback, AfterRecovery.after(failedOver, failback)))
                .isEmpty();
        assertThat(violations(EDITED, failback, failedOver)).isNotEmpty();
    }

    @Test
    void aChangeDoesNotRelyOnAReplicaThatAnEarlierMoveDrops() {
        var moving = new ClusterFixture.Stream("emea_3", "emea_2", "emea_1", "us_1", "us_2");
        moving.replicas = 3;
        moving.messages.merge("emea_3", 1L, Long::sum);
        ClusterSnapshot snapshot = ClusterFixture.healthy().with("foo", moving).snapshot();
        ResolvedTopology inEmea = Topologies.resolve(
                Topologies.STRETCH.replace("{ name: ha1, tags: [\"ha:1\"]", "{ name: ha1, tags: [\"dc:2\"]"));

        PlanResult result = prove(
                new PlanInput(inEmea, LostSite.SOURCE, snapshot, "sha256:s", null),
                LostSite.change(List.of(), List.of()));

        assertThat(LostSite.ids(LostSite.planned(result))).containsSubsequence("await-APP-foo", "move-APP-foo");
    }

    @ForEachTechnique
    void noFailbackIsPlannedOntoUnreachableHosts(String version) {
        World failedOver = AfterRecovery.recovered(version);
        Set<String> hosts = Set.of(EDITED.backbone().serversIn(US).get(0).host());

        Decision edited = selector(EDITED, failedOver, hosts).decide();
        Decision unchanged = selector(UNCHANGED, failedOver, hosts).decide();

        assertThat(edited.rule()).isEqualTo(DecisionRule.LOST_HOSTS_UNREACHABLE);
        assertThat(LostSite.ids(((Recommendation.Proposal) edited.recommendation()).plan()))
                .contains("edit-APP-foo");
        assertThat(unchanged.recommendation()).isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void aRollingRestartIncludesTheStandInsAndStartsNoLostServer() {
        List<ServerName> all = Lists.concat(names("emea_1", "emea_2", "emea_3"), LOST);
        World failedOver = AfterRecovery.withInitialProcessIds(AfterRecovery.recovered("2.12.15"));

        Plan plan = LostSite.planned(prove(
                input(UNCHANGED, failedOver), LostSite.change(List.of(), all).withLostServers(LOST)));

        assertThat(plan.steps()).map(Step::action).noneMatch(action -> action.startedServer() != null);
        assertThat(plan.steps().stream().map(Step::action).filter(action -> action.role() == Role.STAND_IN))
                .map(Action::restartedServer)
                .containsExactlyInAnyOrderElementsOf(LOST);
        assertThat(AfterRecovery.after(failedOver, plan).meta().leader()).isNotIn(LOST);
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, 2.11.17, 3", "2.12.15, 2.14.5, 6"})
    void anUpgradeCoversEveryRunningServer(String from, String to, int servers) {
        World failedOver = AfterRecovery.withInitialProcessIds(AfterRecovery.recovered(from));
        var upgrade = new Scenario.Upgrade(ServerVersion.parse(to).orElseThrow(), /* direct= */ false);

        Plan plan = LostSite.planned(prove(input(UNCHANGED, failedOver), upgrade));

        assertThat(plan.steps())
                .map(Step::action)
                .filteredOn(UpgradeServer.class::isInstance)
                .hasSize(servers);
        assertThat(violations(UNCHANGED, plan, AfterRecovery.after(failedOver, plan)))
                .isEmpty();
    }

    @ForEachTechnique
    void oneMoreServerCanBeDeclaredLost(String version) {
        World failedOver = withoutUnrecoveredStream(AfterRecovery.recovered(version));
        World shrunk = AfterRecovery.after(failedOver, new StopServer(new ServerName("emea_3"), Role.SERVER));

        for (String scope : List.of("emea_3", "emea_3,us")) {
            var lost = new SiteName(scope);
            Plan plan = LostSite.planned(selector(UNCHANGED, shrunk, Set.of()).planWithout(lost));
            World start = World.of(AfterRecovery.observeLater(shrunk), FailureScope.regroup(UNCHANGED, lost));
            World end = AfterRecovery.after(start, plan);

            assertThat(LostSite.ids(plan)).contains("remove-emea_3").noneMatch(id -> id.matches("(remove|start)-us.*"));
            assertThat(violations(UNCHANGED, plan, end)).isEmpty();
            assertThat(selector(UNCHANGED, end, Set.of()).planWithout(new SiteName("emea_3")))
                    .isInstanceOf(PlanResult.NothingToDo.class);
        }
    }

    @ForEachTechnique
    void aFailbackLeavesADrainInPlace(String version) {
        World failedOver = withoutUnrecoveredStream(AfterRecovery.recovered(version));
        Plan drain = LostSite.planned(prove(input(UNCHANGED, failedOver), new Scenario.Evacuate(names("emea_3"))));
        World drained = AfterRecovery.after(failedOver, drain);

        Plan failback = ((Recommendation.Proposal)
                        selector(UNCHANGED, drained, Set.of()).decide().recommendation())
                .plan();

        World end = AfterRecovery.after(drained, failback);
        assertThat(failback.scenario()).isEqualTo(new Scenario.Restore(US));
        assertThat(AfterRecovery.observe(end).drainedServers(UNCHANGED.backbone()))
                .isEqualTo(names("emea_3"));
        assertThat(violations(UNCHANGED, failback, end)).isEmpty();
    }

    @ForEachTechnique
    void aFailbackThatLeftTheSiteDownFailsItsVerification(String version) {
        World failedOver = AfterRecovery.recovered(version);
        Plan rebuild = AfterRecovery.restore(version);

        assertThat(violations(UNCHANGED, rebuild, failedOver)).anyMatch(violation -> violation.startsWith("IV106"));
    }

    /** Deletes the stream that only the lost site had, as its owner would. */
    private static World withoutUnrecoveredStream(World world) {
        return AfterRecovery.after(world, new DeleteStream(new StreamId("APP", "usr3"), List.of()));
    }

    private static List<String> violations(ResolvedTopology topology, Plan plan, World end) {
        SiteName site = plan.scenario().site();
        ResolvedTopology scoped = site == null ? topology : FailureScope.regroup(topology, site);
        return new PlannedEnd(scoped, plan)
                .broken(observe(end), null, plan.scenario().lost());
    }

    private static ScenarioSelector selector(ResolvedTopology topology, World world, Set<String> unreachableHosts) {
        PlanInput input = input(topology, world);
        return new ScenarioSelector(
                input,
                FailedOverClusterTest::prove,
                lost -> prove(input, LostSite.change(List.of(), List.of()).withLostServers(lost)),
                unreachableHosts);
    }

    private static PlanResult prove(PlanInput input, Scenario scenario) {
        return new PlanVerifier().verify(input, Planner.plan(input, scenario));
    }

    private static PlanInput input(ResolvedTopology topology, World world) {
        return new PlanInput(topology, LostSite.SOURCE, observe(world), "sha256:s", null);
    }

    private static ClusterSnapshot observe(World world) {
        return AfterRecovery.withDeclaredSettings(UNCHANGED, AfterRecovery.observeLater(world));
    }

    private static List<ServerName> names(String... names) {
        return Stream.of(names).map(ServerName::new).toList();
    }
}
