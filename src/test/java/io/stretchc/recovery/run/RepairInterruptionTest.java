package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.StuckClusters.Stuck;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks every repair against the contract in {@link Defect}. */
@Tag("slow")
class RepairInterruptionTest {

    @ParameterizedTest
    @MethodSource("kinds")
    void aRepairIsJournaledUnderItsOwnKindAndUnblocksThePlan(String kind) throws Exception {
        Stuck stuck = StuckClusters.needing(kind);

        stuck.run().runToEnd();

        assertThat(repairCalls(stuck.run()))
                .extracting(call -> call.repair().wireName())
                // The end of a move also gives a consumer its number of replicas again.
                .containsOnly(kind, kind.equals("finish_move") ? "rescale_consumer" : kind);
        assertRepaired(stuck, "uninterrupted");
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void aRunThatIsKilledAtEveryThirdPointOfARepairResumesToTheSameEnd(String kind) throws Exception {
        assertResumesAfterKills(kind, index -> index % 3 == 0);
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @MethodSource("kinds")
    void aRunThatIsKilledAtAnyOtherPointOfARepairResumesToTheSameEnd(String kind) throws Exception {
        assertResumesAfterKills(kind, index -> index % 3 != 0);
    }

    private static void assertResumesAfterKills(String kind, IntPredicate selectsIndex) throws Exception {
        SimulatedRun uninterrupted = StuckClusters.needing(kind).run();
        uninterrupted.runToEnd();
        List<Integer> points = uninterrupted.cluster().distinctKillPoints();

        for (int point : IntStream.range(0, points.size())
                .filter(selectsIndex)
                .map(points::get)
                .toArray()) {
            Stuck stuck = StuckClusters.needing(kind);
            stuck.run().killAt(point);
            stuck.run().runToEnd();

            assertRepaired(stuck, "killed at " + point);
            assertThat(stuck.run().finalState()).as("killed at %d", point).isEqualTo(uninterrupted.finalState());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "restart_server",
                "replace_stalled_leader",
                "reelect_leader",
                "rescale_stream",
                "resend_stream_config",
                "transfer_to_new_peer",
                "rescale_consumer",
                "recreate_consumer",
                "replace_incomplete_replica",
                "finish_move",
                "repeat_consumer_deletion"
            })
    void aRepairBeforeItsStepsOwnCallDoesNotMarkTheStepAsCalled(String kind) throws Exception {
        SimulatedRun run = StuckClusters.needing(kind).run();
        run.runToEnd();

        Entry.RepairCall repair = repairCalls(run).get(0);
        List<Entry> journal = run.cluster().journal;
        Progress afterRepair = Progress.of(journal.subList(0, journal.indexOf(repair) + 1));

        assertThat(afterRepair.wasCalled(repair.step())).isFalse();
        assertThat(afterRepair.hasRepair(repair.step(), new RepairKind(kind))).isTrue();
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void aRepairIsNotMadeIfItCannotBeJournaled(String kind) throws Exception {
        SimulatedRun run = StuckClusters.needing(kind).run();
        var callsBeforeRepair = new ArrayList<String>();
        run.recorder = entry -> {
            if (entry instanceof Entry.RepairCall) {
                callsBeforeRepair.addAll(run.cluster().calls());
                throw new RecorderFault("The disk is full.");
            }
            run.cluster().record(entry);
        };

        assertThatThrownBy(run::runToEnd).isInstanceOf(RecorderFault.class);
        assertThat(run.cluster().calls()).isEqualTo(callsBeforeRepair);
    }

    /** Earlier versions journaled a repair as a call of its step. */
    @ParameterizedTest
    @ValueSource(strings = {"rescale_stream", "rescale_consumer", "recreate_consumer"})
    void aHalfDoneRepairInTheJournalOfAnEarlierVersionIsCompleted(String kind) throws Exception {
        SimulatedRun uninterrupted = StuckClusters.needing(kind).run();
        uninterrupted.runToEnd();

        for (int point : uninterrupted.cluster().distinctKillPoints()) {
            Stuck stuck = StuckClusters.needing(kind);
            stuck.run().killAt(point);
            List<Entry> journal = stuck.run().cluster().journal;
            journal.removeIf(Entry.RepairReply.class::isInstance);
            journal.replaceAll(entry -> entry instanceof Entry.RepairCall call
                    ? new Entry.Call(call.at(), call.step(), call.detail())
                    : entry);
            stuck.run().runToEnd();

            assertRepaired(stuck, "killed at " + point);
        }
    }

    private static void assertRepaired(Stuck stuck, String description) {
        SimulatedCluster cluster = stuck.run().cluster();
        assertThat(stuck.isRepaired().getAsBoolean())
                .as("%s%n%s", description, cluster.log())
                .isTrue();
        assertThat(cluster.harm()).as(description).isEmpty();
        assertThat(stuck.run().violations()).as(description).isEmpty();
    }

    private static List<Entry.RepairCall> repairCalls(SimulatedRun run) {
        return run.cluster().journal.stream()
                .filter(Entry.RepairCall.class::isInstance)
                .map(Entry.RepairCall.class::cast)
                .toList();
    }

    /** The repairs that have a stuck cluster. Journals of format 1 have these names. */
    static List<String> kinds() {
        return List.of(
                "restart_server",
                "replace_stalled_leader",
                "reelect_leader",
                "rescale_stream",
                "resend_stream_config",
                "transfer_to_new_peer",
                "rescale_consumer",
                "recreate_consumer",
                "replace_incomplete_replica",
                "cancel_move",
                "finish_move",
                "repeat_removal",
                "repeat_rescue",
                "repeat_leader_move",
                "repeat_consumer_deletion");
    }
}
