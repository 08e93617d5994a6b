package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.AccountTier;
import io.stretchc.cluster.snapshot.AccountUsage;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.repair.Examination;
import io.stretchc.recovery.repair.defects.Defects;
import io.stretchc.recovery.repair.defects.LastingSymptoms;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Consumers that {@code apply} cannot repair. */
class StuckConsumersTest {
    @Test
    void aConsumerWithoutALeaderDoesNotStopAFailoverWithTheSystemAccount() throws Exception {
        var run = SimulatedRun.of("recover-tenants", "2.10.27");
        var accounts = run.scenario().plan().accountsWithoutCredentials();
        run.cluster().snapshotFilter = snapshot -> snapshot.with(
                snapshot.servers(),
                snapshot.meta(),
                snapshot.streams().stream()
                        .map(stream ->
                                accounts.contains(stream.account()) ? with(stream, stream.members(), null) : stream)
                        .toList());

        run.runToEnd();

        assertThat(run.printedLines).anyMatch(line -> line.contains("writes come first"));
        assertThat(violationsOf(run)).isNotEmpty().allMatch(violation -> violation.contains("IV210"));
    }

    @Test
    void aConsumerThatAFailoverMayStopWaitingForIsDataAtRisk() {
        ClusterFixture cluster = Tenants.lostSite("2.10.27");

        assertThat(Tenants.plan(cluster, new Scenario.Recover(Tenants.US)).consumers())
                .anyMatch(loss ->
                        loss.account().equals(Tenants.SHOP) && loss.outcome() == ConsumerLoss.Outcome.MAY_RESET);
    }

    @Test
    void aReplicaThatStaysBehindFailsTheVerificationOfAnyPlan() throws Exception {
        var run = SimulatedRun.of("upgrade", "2.14.10");
        run.runUntil(run.scenario()
                .plan()
                .steps()
                .get(run.scenario().plan().steps().size() - 2)
                .id()
                .toString());
        run.cluster().snapshotFilter =
                snapshot -> StuckClusters.withFoo(snapshot, StuckConsumersTest::withLaggingConsumer);

        run.runToEnd();

        assertThat(violationsOf(run)).singleElement(STRING).contains("IV210", "behind its leader");
    }

    @Test
    void aConfirmedDefectOutlastsASnapshotThatCannotShowIt() {
        ClusterSnapshot healthy = ClusterFixture.healthy().snapshot();
        ClusterSnapshot lagging = StuckClusters.withFoo(healthy, StuckConsumersTest::withLaggingConsumer);
        var symptoms = new LastingSymptoms();

        assertThat(Stream.of(lagging, healthy)
                        .map(snapshot -> symptoms.update(snapshot, List.of()).size()))
                .containsExactly(1, 0);
        assertThat(Stream.of(lagging, lagging, lagging, lagging, healthy, lagging, healthy, healthy, healthy)
                        .map(snapshot -> symptoms.update(snapshot, List.of()).size()))
                .containsExactly(1, 1, 1, 1, 1, 1, 1, 1, 0);
    }

    @Test
    void aConsumerOfAWorkQueueIsNotScaled() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.runUntil("move-APP-foo");
        run.cluster().snapshotFilter =
                snapshot -> StuckClusters.withFoo(snapshot, stream -> withLaggingConsumer(asWorkQueue(stream)));

        assertThatThrownBy(run::runToEnd).hasMessageContaining("nats stream cluster peer-remove -f foo emea_");
        assertThat(run.cluster().journal).noneMatch(Entry.ConsumerSaved.class::isInstance);
    }

    @Test
    void aStrayPeerAloneIsReportedAndPlannedFor() {
        ClusterSnapshot snapshot = StuckClusters.withFoo(
                ClusterFixture.healthy().snapshot(),
                stream -> with(
                        stream,
                        List.of(
                                StuckClusters.currentPeer("emea_1"),
                                StuckClusters.currentPeer("us_1"),
                                StuckClusters.currentPeer("us_3").withKeepsUp(false)),
                        new ConsumerState.Live(new ServerName("emea_1"), 0, 0, 0, 0, 0, 0)));
        var input = new PlanInput(ClusterFixture.TOPOLOGY, LostSite.SOURCE, snapshot, "sha256:s", null);

        assertThat(Defects.examine(new Examination(snapshot, snapshot, List.of())))
                .singleElement()
                .satisfies(symptom -> assertThat(symptom.text()).contains("a peer that the stream has left"));
        assertThat(LostSite.ids(LostSite.planned(Planner.plan(input, new Scenario.Home()))))
                .contains("await-APP-foo");
    }

    @Test
    void noCommandScalesAConsumerDownThatItsAccountCannotScaleUpAgain() {
        var tier = new AccountTier(
                3, AccountTier.UNLIMITED, 0, AccountTier.UNLIMITED, AccountUsage.NONE, /* assetLimits= */ null);
        ClusterSnapshot snapshot = StuckClusters.withFoo(
                        ClusterFixture.healthy().snapshot(), StuckConsumersTest::withLaggingConsumer)
                .withAccounts(List.of(
                        new AccountState("APP", "", AccountState.Status.ACTIVE, null, List.of(tier), List.of())));

        assertThat(Defects.examine(new Examination(snapshot, snapshot, List.of())))
                .singleElement()
                .satisfies(
                        symptom -> assertThat(symptom.text()).contains("Add a tier R2"),
                        symptom -> assertThat(symptom.remedy()).isEmpty());
    }

    private static StreamState asWorkQueue(StreamState stream) {
        StreamConfig old = stream.config();
        var config = new StreamConfig(
                old.replicas(),
                old.placementCluster(),
                old.placementTags(),
                old.subjects(),
                old.storage(),
                "workqueue",
                old.json());
        return new StreamState(
                stream.account(), stream.name(), config, stream.members(), stream.consumers(), stream.live());
    }

    private static StreamState withLaggingConsumer(StreamState stream) {
        ServerName leader = stream.live().leader();
        return leader == null
                ? stream
                : with(
                        stream,
                        stream.members().stream()
                                .map(peer -> peer.withKeepsUp(peer.is(leader)))
                                .toList(),
                        new ConsumerState.Live(leader, 0, 0, 0, 0, 0, 0));
    }

    private static StreamState with(StreamState stream, List<Member> peers, ConsumerState.@Nullable Live position) {
        var consumer = new ConsumerState("billing", /* durable= */ true, 0, "{}", peers, position);
        return stream.with(stream.members(), List.of(consumer), stream.live());
    }

    private static List<String> violationsOf(SimulatedRun run) {
        return Progress.of(run.cluster().journal).finished().orElseThrow().broken();
    }
}
