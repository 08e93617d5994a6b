package io.stretchc.recovery.run.session;

import static io.stretchc.recovery.run.ApplyFailures.assertRefused;
import static io.stretchc.recovery.run.ApplyFailures.assertStopped;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.stretchc.Topologies;
import io.stretchc.application.apply.StartChecks;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.AlteredPlans;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.risk.MemoryLosses;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.SimulatedConsumers;
import io.stretchc.recovery.run.SimulatedReplanner;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.run.StuckClusters;
import io.stretchc.recovery.run.approval.ApprovalCheck;
import io.stretchc.recovery.run.approval.Risks;
import io.stretchc.recovery.run.resume.ReplanningEngine;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.RebootHost;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.Screen;
import io.stretchc.render.plan.PlanSummary;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Memory streams and consumers are data at risk: in the plan, before the run, and right before each step. */
class DataAtRiskTest {

    private static final ResolvedTopology TOPOLOGY = Topologies.resolve(Topologies.STRETCH);
    private static final StreamId CACHE = new StreamId("APP", "cache");
    private static final Scenario RESTART =
            LostSite.change(List.of(), List.of(new ServerName("us_2"), new ServerName("us_3")));

    private static ClusterFixture.Stream inMemory(String leader, String... others) {
        var stream = new ClusterFixture.Stream(leader, others);
        stream.replicas = 1 + others.length;
        stream.storage = "memory";
        stream.placement = List.of();
        stream.subjects = List.of("cache");
        stream.consumer = false;
        return stream;
    }

    private static ClusterFixture withCache(ClusterFixture.Stream cache) {
        return ClusterFixture.healthy().with(CACHE.name(), cache);
    }

    private static PlanInput input(ClusterFixture cluster) {
        return new PlanInput(TOPOLOGY, Topologies.source(Topologies.STRETCH), cluster.snapshot(), "sha256:s", null);
    }

    private static Plan plan(ClusterFixture cluster, Scenario scenario) {
        PlanInput input = input(cluster);
        return LostSite.planned(new PlanVerifier().verify(input, Planner.plan(input, scenario)));
    }

    private static List<String> irreversibleSteps(Plan plan) {
        return plan.irreversible().stream().map(step -> step.id().text()).toList();
    }

    /** The simulated servers know no memory storage, so snapshots show the stream from the given restart on. */
    private static SimulatedRun runMeeting(Plan plan, ClusterFixture.Stream cache, int completedRestarts) {
        World start = World.of(ClusterFixture.healthy().snapshot(), TOPOLOGY);
        var run = new SimulatedRun(new PlannedScenario("converge", start, TOPOLOGY, plan));
        StreamState state = CACHE.in(withCache(cache).snapshot()).orElseThrow();
        run.reportedViolations = List.of();
        run.cluster().snapshotFilter = seen -> run.cluster().completedRestarts != completedRestarts
                ? seen
                : new ClusterSnapshot(
                        seen.cluster(),
                        seen.domain(),
                        seen.servers(),
                        seen.meta(),
                        Lists.concat(seen.streams(), List.of(state)),
                        seen.gaps());
        return run;
    }

    private static void checkStart(Plan plan, PlanInput input) throws Exception {
        var run = new SimulatedRun(
                new PlannedScenario("any", World.of(input.snapshot(), input.topology()), input.topology(), plan));
        var progress = new Progress();
        StartChecks.checkNewRun(
                new ReplanningEngine(run.setup(), progress, Runnable::run, new SimulatedReplanner(run)),
                progress,
                input);
    }

    @Test
    void aRestartThatEmptiesAStreamIsIrreversibleAndListsItsMessages() {
        Plan plan = plan(withCache(inMemory("us_3")), RESTART);

        assertThat(plan.losses())
                .extracting(LossEntry::id, LossEntry::deleted)
                .containsExactly(tuple(CACHE, new LossEntry.Deletion(5, /* upperBound= */ false)));
        assertThat(irreversibleSteps(plan)).containsExactly("configure-us_3");
        assertThat(plan.needsApprovalById()).isTrue();
    }

    @Test
    void theCauseIsShownAlsoForAPlanThatRecordsADeletion() throws Exception {
        Plan plan = plan(withCache(inMemory("us_3")), RESTART);
        LossEntry loss = plan.losses().get(0);
        Plan earlier = AlteredPlans.losses(plan, List.of(asDeletion(loss, loss.messages())));

        assertThat(loss.impact()).isEqualTo(LossEntry.Impact.MEMORY_EMPTIED);
        for (Plan stored : List.of(plan, earlier)) {
            assertThat(PlanSummary.dataAtRisk(stored, Screen.FILE)).containsPattern("APP/cache .* only in memory");
            checkStart(stored, input(withCache(inMemory("us_3"))));
        }
    }

    @Test
    void aRebalancingKeepsItsApprovalIfOnlyANewPlanWouldMoveAnInterestStream() throws Exception {
        ClusterFixture cluster = Tenants.healthy("2.12.15");
        ClusterFixture.Stream events = cluster.stream("foo");
        events.retention = "interest";
        events.leader = "us_1";
        events.placement = List.of();
        Plan plan = plan(cluster, new Scenario.Rebalance());
        for (String name : List.of("a", "b", "c")) {
            Tenants.add(cluster, name, "emea_1", "us_1", "us_2").placement = List.of("ha:1");
        }

        assertThat(LostSite.ids(plan)).contains("lead-APP-foo");
        assertThat(plan.consumers()).isEmpty();
        assertThat(plan(cluster, new Scenario.Rebalance()).consumers()).isNotEmpty();
        checkStart(plan, input(cluster));
    }

    @Test
    void aLowerLimitDoesNotApproveEmptyingTheStream() {
        Plan plan = plan(withCache(inMemory("us_3")), RESTART);
        Plan lowering =
                AlteredPlans.losses(plan, List.of(asDeletion(plan.losses().get(0), 1)));

        assertRefused(() -> checkStart(lowering, input(withCache(inMemory("us_3")))), Reason.PLAN_STALE);
    }

    @Test
    void theApprovalOfARepairHoldsWhileItsBucketGrows() {
        ApprovalCheck approval = approveRepairOf(bucket(100, 80, 85));

        assertThat(approval.findExcesses(repairLosses(bucket(500, 400, 405)), List.of()))
                .isEmpty();
    }

    @Test
    void theApprovalOfARepairDoesNotCoverALargerDifference() {
        ApprovalCheck approval = approveRepairOf(bucket(100, 10, 5));

        assertThat(approval.findExcesses(repairLosses(bucket(100, 30, 5)), List.of()))
                .hasSize(1);
    }

    /** The leader and one follower agree. */
    private static ClusterFixture bucket(long lastSequence, long gapsOfMajority, long gapsOfOther) {
        ClusterFixture cluster = ClusterFixture.healthy();
        cluster.stream("foo").messages.replaceAll((server, messages) -> lastSequence);
        return cluster.damaged("foo", "emea_1", gapsOfMajority)
                .damaged("foo", "us_1", gapsOfMajority)
                .damaged("foo", "us_2", gapsOfOther);
    }

    private static ApprovalCheck approveRepairOf(ClusterFixture cluster) {
        return ApprovalCheck.of(plan(cluster, new Scenario.Refill()), TOPOLOGY);
    }

    private static List<LossEntry> repairLosses(ClusterFixture cluster) {
        return plan(cluster, new Scenario.Refill()).losses();
    }

    private static LossEntry asDeletion(LossEntry loss, long deleted) {
        return new LossEntry(
                loss.account(),
                loss.stream(),
                LossEntry.Impact.MESSAGES_DELETED,
                loss.survivors(),
                loss.messages(),
                loss.lastSequence(),
                loss.reason(),
                null,
                new LossEntry.Deletion(deleted, /* upperBound= */ false));
    }

    @Test
    void anUnreachablePeerDoesNotKeepAPositionThatIsInMemory() {
        ClusterFixture cluster = ClusterFixture.healthy();
        cluster.stream("foo").consumerConfig = "{\"mem_storage\":true}";
        var restart = new RestartServer(new ServerName("emea_1"), Role.SERVER);

        assertThat(MemoryLosses.of(restart, cluster.snapshot()).consumers()).isEmpty();
        assertThat(MemoryLosses.of(restart, cluster.killed("us_1", "us_2").snapshot())
                        .consumers())
                .flatExtracting(ConsumerLoss::consumers)
                .containsExactly("dur");
    }

    @Test
    void aRepairRestartsNoServerWithMessagesOnlyInMemory() throws Exception {
        SimulatedRun run = StuckClusters.needing("restart_server").run();
        UnaryOperator<ClusterSnapshot> stuck = run.cluster().snapshotFilter;
        run.cluster().snapshotFilter = seen -> {
            Stream<StreamState> caches = seen.servers().stream().map(server -> inMemoryOn(server.name()));
            return stuck.apply(seen.with(seen.servers(), seen.meta(), Lists.concat(seen.streams(), caches.toList())));
        };

        assertThatThrownBy(run::runToEnd).isInstanceOf(ApplyFailure.class);
        assertThat(run.cluster().calls()).noneMatch(call -> call.startsWith("restart "));
        assertThat(run.printedLines)
                .anyMatch(line -> line.contains("is withheld, because that would empty `APP/emea_4`"));
    }

    private static StreamState inMemoryOn(ServerName server) {
        StreamState cache = CACHE.in(withCache(inMemory("us_3")).snapshot()).orElseThrow();
        return new StreamState(
                CACHE.account(),
                server.text(),
                cache.config(),
                List.of(),
                List.of(),
                new StreamState.Live(server, List.of(new StreamState.Replica(server, 5, 50, 1, 5))));
    }

    @Test
    void anUpgradeListsThemToo() {
        Plan plan = plan(
                withCache(inMemory("us_3")),
                new Scenario.Upgrade(ServerVersion.parse("2.11.17").orElseThrow(), /* direct= */ false));

        assertThat(plan.losses()).extracting(LossEntry::id).containsExactly(CACHE);
        assertThat(plan.irreversible())
                .extracting(step -> step.action().server())
                .containsOnly(new ServerName("us_3"));
    }

    @Test
    void aRebootListsAStreamWhoseReplicasShareTheHost() {
        var reboot = new RebootHost(Stream.of("us_2", "us_3")
                .map(name -> TOPOLOGY.backbone().server(new ServerName(name)).orElseThrow())
                .map(ServerLocation::of)
                .toList());

        assertThat(MemoryLosses.of(reboot, withCache(inMemory("us_2", "us_3")).snapshot())
                        .streams())
                .hasSize(1);
        assertThat(MemoryLosses.of(reboot, withCache(inMemory("us_1", "us_3")).snapshot())
                        .streams())
                .isEmpty();
    }

    @Test
    void aStreamThatThePlanScalesUpOnlyAfterTheRestartIsListed() {
        String text = Topologies.STRETCH.replace(
                "replicas: 3, placement: ha1 }\n",
                "replicas: 3, placement: ha1 }\n  - { name: cache, account: APP, subjects: [cache], storage: memory, replicas: 3 }\n");

        Plan plan =
                LostSite.planned(LostSite.result(withCache(inMemory("us_3")), Topologies.resolve(text), RESTART, null));

        assertThat(LostSite.ids(plan)).containsSubsequence("configure-us_3", "scale-APP-cache");
        assertThat(plan.losses()).extracting(LossEntry::id).containsOnly(CACHE);
        assertThat(plan.losses())
                .extracting(LossEntry::impact)
                .containsExactly(LossEntry.Impact.MEMORY_EMPTIED, LossEntry.Impact.SINGLE_UNSAVED);
    }

    @Test
    void aMoveOfASingleReplicaInMemoryNeedsItsOwnApproval() {
        ClusterFixture.Stream cache = inMemory("us_3");
        Plan unsaved = drainWithSystemAccount(cache);
        cache.storage = "file";
        Plan saved = drainWithSystemAccount(cache);

        assertThat(unsaved.findStreamsWithDataAtRisk()).containsExactly(CACHE);
        assertThat(PlanSummary.dataAtRisk(unsaved, Screen.FILE)).containsPattern("APP/cache .* cannot be saved");
        assertThat(ApprovalCheck.of(saved, TOPOLOGY).findExcesses(unsaved.losses(), List.of()))
                .singleElement()
                .asString()
                .contains("APP/cache");
        assertThat(saved.needsApprovalById()).isFalse();
        assertThat(LostSite.ids(saved)).containsSubsequence("copy-stores", "shift-APP-cache");
    }

    private static Plan drainWithSystemAccount(ClusterFixture.Stream cache) {
        PlanInput input = input(withCache(cache)).withoutCredentialsFor(new TreeSet<>(List.of("APP")));
        var drain = new Scenario.Evacuate(List.of(new ServerName("us_3")));
        return LostSite.planned(new PlanVerifier().verify(input, Planner.plan(input, drain)));
    }

    @Test
    void nothingIsAtRiskElsewhereOrWithAnotherReplica() {
        assertThat(plan(withCache(inMemory("emea_3")), RESTART).needsApprovalById())
                .isFalse();
        assertThat(plan(withCache(inMemory("us_1", "us_2", "us_3")), RESTART).needsApprovalById())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"file, true, 1", "memory, false, 1", "file, false, 0"})
    void aSingleReplicaOfAConsumerLosesAPositionThatIsInMemory(String streamStorage, boolean memStorage, int entries) {
        ClusterFixture.Stream cache = inMemory("us_1", "us_2", "us_3");
        cache.storage = streamStorage;
        cache.consumer = true;
        cache.consumerReplicas = 1;
        cache.consumerMembers = List.of("us_3");
        cache.consumerConfig = "{\"mem_storage\":" + memStorage + "}";

        Plan plan = plan(withCache(cache), RESTART);

        assertThat(plan.consumers()).hasSize(entries);
        assertThat(plan.irreversible()).hasSize(entries);
    }

    @Test
    void aStreamThatWasFirstWrittenAfterThePlanIsRefused() {
        ClusterFixture.Stream unused = inMemory("us_3");
        unused.messages.put("us_3", 0L);
        Plan plan = plan(withCache(unused), RESTART);

        assertThat(plan.needsApprovalById()).isFalse();
        assertRefused(() -> checkStart(plan, input(withCache(inMemory("us_3")))), Reason.PLAN_STALE)
                .hasMessageContaining("APP/cache");
    }

    @Test
    void aStreamThatAppearsDuringTheRunStopsItBeforeItsServerRestarts() {
        SimulatedRun run = runMeeting(plan(ClusterFixture.healthy(), RESTART), inMemory("us_3"), 1);

        assertStopped(run::runToEnd, Reason.UNPLANNED_LOSS).hasMessageContaining("APP/cache");
        assertStopped(run::runToEnd, Reason.UNPLANNED_LOSS);
        assertThat(run.cluster().completedRestarts).isOne();
    }

    @Test
    void aNewStreamWithoutMessagesStopsNothing() throws Exception {
        ClusterFixture.Stream drained = inMemory("us_3");
        drained.discarded.add("us_3");
        Plan plan = plan(ClusterFixture.healthy(), RESTART);
        SimulatedRun run = runMeeting(plan, drained, 1);

        checkStart(plan, input(withCache(drained)));
        run.runToEnd();

        assertThat(run.cluster().completedRestarts).isEqualTo(2);
    }

    @Test
    void aListedStreamMayGrow() throws Exception {
        ClusterFixture.Stream grown = inMemory("us_3");
        grown.messages.put("us_3", 5000L);
        Plan plan = plan(withCache(inMemory("us_3")), RESTART);
        SimulatedRun run = runMeeting(plan, grown, 1);

        checkStart(plan, input(withCache(grown)));
        run.runToEnd();

        assertThat(run.cluster().completedRestarts).isEqualTo(2);
    }

    @Test
    void aListedStreamIsEmptiedOnlyOnce() throws Exception {
        Plan plan = plan(withCache(inMemory("us_3")), RESTART);
        SimulatedRun run = runMeeting(plan, inMemory("us_3"), 2);
        Step restart = plan.irreversible().get(0);

        run.runToEnd();

        ClusterSnapshot refilled = run.cluster().look();
        var again = new Risks(
                List.of(restart), MemoryLosses.of(restart.action(), refilled).streams(), List.of(), List.of());
        assertThat(ApprovalCheck.of(plan, TOPOLOGY).findExcesses(again, List.of(restart), refilled))
                .singleElement()
                .asString()
                .contains("APP/cache");
    }

    /** This version can reset a consumer with one replica when its stream moves. */
    private static SimulatedRun drainWithNewConsumer(int replicas) throws Exception {
        var drain = SimulatedRun.of("evacuate", "2.10.27");
        drain.runUntil("close-us_3");
        addConsumer(drain, replicas);
        return drain;
    }

    private static void addConsumer(SimulatedRun run, int replicas) {
        List<ServerName> peers = List.of(new ServerName("emea_1"));
        run.cluster()
                .servers
                .consumers
                .put(
                        new StreamId("APP", "foo"),
                        new SimulatedConsumers.Group(
                                "billing",
                                /* durable= */ true,
                                replicas,
                                peers,
                                peers.get(0),
                                /* missedMove= */ false));
    }

    @Test
    void aConsumerThatAppearsDuringTheRunStopsOnlyTheMoveOfItsStream() throws Exception {
        SimulatedRun drain = drainWithNewConsumer(1);

        assertStopped(drain::runToEnd, Reason.UNPLANNED_LOSS).hasMessageContaining("`billing`");
        assertThat(drain.doneSteps()).contains("await-APP-usr3").doesNotContain("move-APP-foo");
    }

    @Test
    void aConsumerThatIsSoonDeletedAgainStopsNothing() throws Exception {
        SimulatedRun drain = drainWithNewConsumer(1);
        Instant deletion = drain.cluster().now().plusSeconds(8);
        drain.cluster().snapshotFilter = seen -> {
            if (drain.cluster().now().isAfter(deletion)) {
                drain.cluster().servers.consumers.delete(new StreamId("APP", "foo"), "billing");
            }
            return seen;
        };

        drain.runToEnd();

        assertThat(drain.doneSteps()).contains("await-APP-foo");
    }

    @Test
    void aFailoverNamesANewConsumerThatItMayResetAndContinues() throws Exception {
        var failover = SimulatedRun.of("recover", "2.10.27");
        failover.runUntil("attest-us");
        addConsumer(failover, 1);

        failover.runToEnd();

        assertThat(failover.printedLines)
                .filteredOn(line -> line.contains("`billing` may be reset"))
                .hasSize(1);
    }

    @Test
    void aSuccessorNamesAConsumerThatThePlanDidNotShow() throws Exception {
        var failover = SimulatedRun.of("recover", "2.10.27");
        ClusterFixture later = LostSite.of("2.10.27");
        later.stream("foo").unseen.add("billing");
        Plan successor =
                LostSite.planned(LostSite.result(later, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));

        new ReplanningEngine(failover.setup(), new Progress(), Runnable::run, new SimulatedReplanner(failover))
                .continueWith(successor, "the cluster has changed");

        assertThat(failover.printedLines).anyMatch(line -> line.contains("`billing` may be reset"));
    }

    @Test
    void theEntryForUnlistedConsumersCoversOnlyThoseWithoutAReplica() {
        var failover = new Scenario.Recover(new SiteName("us"));
        ClusterFixture later = LostSite.of("2.10.27");
        later.stream("foo").unseen.add("lost");
        Plan blind = LostSite.planned(LostSite.result(
                LostSite.of("2.10.27").gap("account APP", "no meta leader"), LostSite.RICH, failover, null));
        Plan seeing = LostSite.planned(LostSite.result(LostSite.of("2.10.27"), LostSite.RICH, failover, null));
        var reset = new ConsumerLoss("APP", "foo", List.of("dur", "lost"), ConsumerLoss.Outcome.LOST, "A reason.");
        Function<Plan, List<String>> excessesOf = plan -> ApprovalCheck.of(
                        plan.withLimits(ApprovalLimits.EXACT), LostSite.RICH)
                .findExcesses(new Risks(List.of(), List.of(), List.of(reset), List.of()), List.of(), later.snapshot());

        assertThat(PlanSummary.dataAtRisk(blind, Screen.FILE)).contains("unlisted consumers");
        assertThat(excessesOf.apply(blind))
                .singleElement()
                .asString()
                .contains("`dur`")
                .doesNotContain("`lost`");
        assertThat(excessesOf.apply(seeing)).singleElement().asString().contains("`lost`");
    }

    @Test
    void aFailoverListsAnInterestStreamWhoseConsumersItCannotSee() {
        ClusterFixture lost = LostSite.of("2.10.27").gap("account APP", "no meta leader");
        lost.stream("foo").retention = "interest";
        lost.stream("foo").consumer = false;

        Plan plan =
                LostSite.planned(LostSite.result(lost, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));

        assertThat(plan.streamsWithUnconsumedMessagesAtRisk()).containsExactly(new StreamId("APP", "foo"));
    }

    @Test
    void aNewReplicatedConsumerStopsNothing() throws Exception {
        SimulatedRun drain = drainWithNewConsumer(0);

        drain.runToEnd();

        assertThat(drain.doneSteps()).contains("await-APP-foo");
    }

    @Test
    void aConsumerAtRiskNeedsApprovalByIdAndIsRefusedIfThePlanLacksIt() {
        var drain = new Scenario.Evacuate(
                Stream.of("us_1", "us_2", "us_3").map(ServerName::new).toList());
        ClusterFixture later = LostSite.beforeLoss("2.10.27");
        later.stream("foo").consumerReplicas = 1;
        later.stream("foo").consumerMembers = List.of("emea_1");
        Plan approved = LostSite.planned(LostSite.result(LostSite.beforeLoss("2.10.27"), LostSite.RICH, drain, null));
        var input = new PlanInput(LostSite.RICH, approved.topology(), later.snapshot(), "sha256:s", null);
        Plan present = LostSite.planned(Planner.plan(input, drain));

        assertThat(present.findStreamsWithDataAtRisk()).contains(new StreamId("APP", "foo"));
        assertRefused(() -> checkStart(approved, input), Reason.PLAN_STALE).hasMessageContaining("`dur`");
        assertRefused(() -> checkStart(approved.withLimits(ApprovalLimits.EXACT), input), Reason.PLAN_STALE);
    }

    @Test
    void aFailoverListsADeclaredConsumerThatOnlyTheLostSiteMayHaveHad() {
        String text = Topologies.STRETCH.replace(
                "replicas: 3, placement: ha1 }",
                "replicas: 3, placement: ha1, consumers: [{ name: alone, replicas: 1 }, { name: replicated }] }");
        ClusterFixture lost =
                ClusterFixture.healthy().killed("us_1", "us_2", "us_3").leaderless();

        Plan plan = LostSite.planned(
                LostSite.result(lost, Topologies.resolve(text), new Scenario.Recover(new SiteName("us")), null));

        assertThat(plan.consumers())
                .filteredOn(loss -> loss.outcome() == ConsumerLoss.Outcome.LOST)
                .flatExtracting(ConsumerLoss::consumers)
                .containsExactly("alone");
    }
}
