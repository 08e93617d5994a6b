package io.stretchc.recovery.run.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.golden.GoldenFile;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.run.StuckClusters;
import io.stretchc.recovery.run.watch.WriteAvailability.Recovery;
import io.stretchc.recovery.steps.StreamId;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WriteAvailabilityTest {
    private static final StreamId FOO = new StreamId("APP", "foo");
    private static final StreamId WITHOUT_REPLICA = new StreamId("APP", "usr3");

    @ParameterizedTest
    @CsvSource({"recover, 2.10.27", "recover, 2.12.15", "recover, 2.15.3", "recover-backup, 2.15.3", "bridge, 2.10.27"})
    void aFailoverAnnouncesItsRecoveryOnce(String scenario, String version) throws Exception {
        var run = SimulatedRun.of(scenario, version);

        run.runToEnd();

        assertThat(announcements(run)).hasSize(1);
        new GoldenFile(Path.of("src/test/golden/executor/progress-" + scenario + "-" + version + ".txt"))
                .assertMatches(String.join("\n", run.printedLines) + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"upgrade", "return", "fallback"})
    void otherPlansAnnounceNothing(String scenario) throws Exception {
        var run = SimulatedRun.of(scenario, "2.10.27");

        run.runToEnd();

        assertThat(announcements(run)).isEmpty();
    }

    @Test
    void aResumedRunDoesNotRepeatTheAnnouncement() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        run.runUntil("remove-us_1");
        assertThat(announcements(run)).hasSize(1);

        run.runToEnd();

        assertThat(announcements(run)).hasSize(1);
    }

    @Test
    void aMetaLeaderIsNotEnoughWhileStreamsAreStillToBeMoved() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");

        run.runUntil("await-leader");

        assertThat(announcements(run)).isEmpty();
    }

    @Test
    void aStreamCountsOnlyOnceAQuorumOfItsReplicasIsCurrent() throws Exception {
        var run = SimulatedRun.of("recover", "2.10.27");
        ClusterSnapshot first = run.cluster().look();
        run.runToEnd();
        var availability = new WriteAvailability(run.scenario().plan(), Progress.of(run.cluster().journal), first);
        ClusterSnapshot recovered = run.cluster().look();
        ClusterSnapshot catchingUp = recovered.withMappedMembers(
                (group, peer) -> group.stream().equals(FOO.name()) ? peer.withKeepsUp(false) : peer);

        assertThat(availability.detectRecovery(catchingUp)).isEmpty();
        assertThat(availability.detectRecovery(recovered).orElseThrow().writable())
                .contains(FOO);
        assertThat(availability.detectRecovery(recovered)).isEmpty();
    }

    @Test
    void aLeaderThatStillNeedsItsRemovedPeersIsNoRecovery() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.3");
        ClusterSnapshot first = run.cluster().look();
        run.runToEnd();
        var availability = new WriteAvailability(run.scenario().plan(), Progress.of(run.cluster().journal), first);
        ClusterSnapshot alone = StuckClusters.withFoo(
                run.cluster().look(),
                foo -> foo.with(
                        foo.members().stream()
                                .filter(peer ->
                                        Objects.equals(peer.name(), foo.live().leader()))
                                .toList(),
                        List.of(),
                        new StreamState.Live(
                                /* listed= */ true,
                                foo.live().leader(),
                                foo.live().replicas(),
                                null,
                                List.of(),
                                "removing peers")));

        assertThat(availability.detectRecovery(alone)).isEmpty();
    }

    @Test
    void aStreamThatWasDeletedMeanwhileIsNotReportedAsUnavailable() throws Exception {
        var run = SimulatedRun.of("recover", "2.15.3");
        ClusterSnapshot first = run.cluster().look();
        run.runToEnd();
        var availability = new WriteAvailability(run.scenario().plan(), Progress.of(run.cluster().journal), first);
        ClusterSnapshot last = run.cluster().look();
        List<StreamState> others = last.streams().stream()
                .filter(stream -> !StreamId.of(stream).equals(FOO))
                .toList();

        Recovery recovery = availability
                .detectRecovery(last.with(last.servers(), last.meta(), others))
                .orElseThrow();

        assertThat(recovery.unavailable()).doesNotContain(FOO);
        assertThat(recovery.writable()).doesNotContain(FOO);
    }

    @Test
    void aStreamThatIsStillToBeRestoredIsReportedAsUnavailable() throws Exception {
        var run = SimulatedRun.of("recover-backup", "2.15.3");
        var availability = new WriteAvailability(
                run.scenario().plan(), new Progress(), run.cluster().look());
        run.runToEnd();

        Recovery recovery = availability.detectRecovery(run.cluster().look()).orElseThrow();

        assertThat(recovery.unavailable()).containsExactly(WITHOUT_REPLICA);
    }

    /** All other lines are those of steps, or indented details of them. */
    private static List<String> announcements(SimulatedRun run) {
        return run.printedLines.stream()
                .filter(line -> !line.startsWith("[") && !line.startsWith(" "))
                .toList();
    }
}
