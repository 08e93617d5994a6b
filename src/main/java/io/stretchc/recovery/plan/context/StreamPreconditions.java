package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Remedy;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that the streams are in a state that a plan can safely start from. Each method returns no refusal if its
 * check passes. {@link PlanPreconditions} decides which checks apply.
 */
final class StreamPreconditions {
    private final PlanningContext context;
    private final List<StreamId> selectedStreams;

    StreamPreconditions(PlanningContext context, List<StreamId> selectedStreams) {
        this.context = context;
        this.selectedStreams = selectedStreams;
    }

    /** No nats-server accepts an empty name or control characters, and a plan could not display them safely. */
    List<Refusal> checkNamesAreValid() {
        return context.snapshot().streams().stream()
                .filter(stream -> isInvalidName(stream.name()) || isInvalidName(stream.account()))
                .limit(1)
                .map(stream -> Refusal.of(Reason.INCONSISTENT_SNAPSHOT, """
                    The snapshot has the stream `%s` of the account `%s`, but no nats-server accepts control
                    characters in a name.

                    Make a new snapshot with `stretchc observe -o FILE`.""", stream.name(), stream.account()))
                .toList();
    }

    private static boolean isInvalidName(String name) {
        return name.isEmpty() || name.codePoints().anyMatch(Messages::isControlCharacter);
    }

    /** A plan would mistake a stream that its servers refuse to serve for one without any replica. */
    List<Refusal> checkAllAreServed() {
        return context.streams(stream -> stream.state().now().offlineReason() != null)
                .limit(1)
                .map(stream -> Refusal.of(
                        Reason.NOT_SERVED,
                        """
                    Servers have the %s, but do not serve it: `%s`.

                    Start these servers on the release that they ran before, then plan again. Do not delete or
                    restore the stream: its copies are in their stores.""",
                        stream.label(),
                        stream.state().now().offlineReason()))
                .toList();
    }

    /** Messages that the leader of a stream lacks are lost when the stream moves. */
    List<Refusal> checkNoLeaderIsBehind() {
        return context.streams(StreamAssessment::isLeaderBehind)
                .map(stream -> Refusal.of(Reason.LEADER_BEHIND, """
                    The leader of the %s lacks messages that `%s` has. They would be lost if the stream moved.

                    First make that copy lead again: `stretchc plan refill TOPOLOGY`.""", stream.label(), stream.serverAheadOfLeader()))
                .toList();
    }

    /**
     * A stream can have a quorum but no leader if a server was lost during a move, and nats-server starts no other move
     * until that one ends (2.14.10). A stream on a server with full storage is exempt, because a plan can free storage.
     */
    List<Refusal> checkAllHaveLeaders() {
        return context.streams(
                        stream -> stream.leader() == null && stream.hasQuorum() && !hasHolderWithFullStorage(stream))
                .map(stream -> new Refusal(
                        Reason.STREAM_WITHOUT_LEADER,
                        "The " + stream.label() + " has no leader.",
                        Invariant.IV204.suggestedRemedy()))
                .toList();
    }

    private boolean hasHolderWithFullStorage(StreamAssessment stream) {
        String storage = stream.state().config().storage();
        return context.findRunning(server -> server.now().usage().isFull(storage)).stream()
                .anyMatch(stream.holders()::contains);
    }

    List<Refusal> checkSelectedStreamsExist() {
        return selectedStreams.stream()
                .filter(selected -> context.streams(List.of(selected)).isEmpty())
                .map(selected -> Refusal.of(Reason.UNKNOWN_STREAM, """
                    There is no stream `%s` of the account `%s`.

                    Name it as ACCOUNT/STREAM, as `stretchc status TOPOLOGY` does, or leave out `--stream` for all
                    streams.""", selected.name(), selected.account()))
                .toList();
    }

    /** A stream with two replicas has no leader while one restarts, so a rolling restart gives it a third. */
    List<Refusal> checkTwoReplicaStreamsCanGrow() {
        PlacementSearch placements = PlacementSearch.amongSurvivors(context);
        return context.streams(stream -> stream.replicas() == 2 && !placements.canHold(stream.tags(), 3))
                .map(stream -> Refusal.of(Reason.NO_THIRD_REPLICA, """
                    The %s has two replicas, and needs both to accept writes. No third server can hold it while one of them
                    restarts.

                    Give a third server the tags of its placement, %s, and a unique tag of its own.""", stream.label(), stream.tags()))
                .toList();
    }

    List<Refusal> checkNoneIsMovingOrPartlyReplicated() {
        var remedy = new Remedy(
                "Plan again when it is whole: `stretchc status --watch TOPOLOGY` shows it, and what is wrong.");
        var refusals = new ArrayList<Refusal>();
        for (StreamAssessment stream : context.streams()) {
            if (stream.isMoving()) {
                refusals.add(new Refusal(
                        Reason.STREAM_NOT_SETTLED,
                        "The " + stream.label() + " is being moved to other servers.",
                        remedy));
            } else if (stream.replicas() > 2 && stream.isDegraded() && !stream.hasNoSurvivor()) {
                String problem = "The " + stream.label() + " has "
                        + stream.holders().size() + " of " + stream.replicas() + " replicas.";
                refusals.add(new Refusal(Reason.STREAM_NOT_SETTLED, problem, remedy));
            }
        }
        return refusals;
    }
}
