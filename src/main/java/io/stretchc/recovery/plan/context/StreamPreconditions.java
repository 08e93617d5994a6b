package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.UnloadedReplicas;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Predicate;

/**
 * Checks that the streams are in a state that a plan can safely start from. Each method returns no refusal if its
 * check passes. {@link PlanPreconditions} decides which checks apply.
 */
final class StreamPreconditions {
    private static final int MAX_LISTED_STREAMS = 8;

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
                The snapshot is invalid. Stream `%s` has an empty name or control characters, which nats-server
                does not allow.

                Take a new snapshot with `stretchc observe -o FILE`.""", StreamId.of(stream)))
                .toList();
    }

    private static boolean isInvalidName(String name) {
        return name.isEmpty() || name.codePoints().anyMatch(Messages::isControlCharacter);
    }

    /** The servers that have such a stream are unknown, so any change of servers could discard it. */
    List<Refusal> checkAllAreServed() {
        return context.snapshot().streams().stream()
                .filter(stream -> stream.live().offlineReason() != null)
                .limit(1)
                .map(stream -> Refusal.of(
                        Reason.NOT_SERVED,
                        """
                Stream `%s` is offline. Its servers report: `%s`. Its data is still in their stores, so do not
                delete or restore it.

                Go back to the version that these servers ran before, with `--upgrade-to`. Then run this command again.""",
                        StreamId.of(stream),
                        stream.live().offlineReason()))
                .toList();
    }

    /** A replica that is not loaded can neither move nor catch up, and would be lost with its server. */
    List<Refusal> checkStreamsAreLoaded() {
        return refuseIfUnloaded(replica -> replica.consumer().isEmpty());
    }

    /** Without restarts, a change can only leave alone what no server runs. */
    List<Refusal> checkRunningStreamsAreLoaded() {
        return context.streams(this::hasUnloadedReplica).findAny().isPresent()
                ? List.of(context.refuseForUnloadedReplicas())
                : List.of();
    }

    List<Refusal> checkUndeclaredServersHaveLoadedAll() {
        return refuseIfUnloaded(replica -> context.model(replica.server()).isEmpty());
    }

    private List<Refusal> refuseIfUnloaded(Predicate<UnloadedReplicas.Unloaded> isObstacle) {
        return context.unloaded().all().stream().anyMatch(isObstacle)
                ? List.of(context.refuseForUnloadedReplicas())
                : List.of();
    }

    private boolean hasUnloadedReplica(StreamAssessment stream) {
        return !context.unloaded().serversOf(stream.state()).isEmpty();
    }

    /** Messages that the leader of a stream lacks are lost when the stream moves. */
    List<Refusal> checkNoLeaderIsBehind() {
        return context.streams(StreamAssessment::isLeaderBehind)
                .map(stream -> Refusal.of(Reason.LEADER_BEHIND, """
                The leader of stream `%s` is missing messages. Only `%s` is known to have them, and they would
                be lost if the stream moved.

                Repair the stream first: `stretchc plan TOPOLOGY`.""", stream.id(), stream.serverAheadOfLeader()))
                .toList();
    }

    /**
     * A stream can have a quorum but no leader if a server was lost during a move, and nats-server starts no other move
     * until that one ends (2.14.10). A stream on a server with full storage is exempt, because a plan can free storage.
     */
    List<Refusal> checkAllHaveLeaders() {
        return context.streams(stream -> stream.leader() == null
                        && stream.hasQuorum()
                        && !hasHolderWithFullStorage(stream)
                        && !hasUnloadedReplica(stream))
                .map(stream -> new Refusal(
                        Reason.STREAM_WITHOUT_LEADER,
                        Messages.format("Stream `%s` has no leader.", stream.id()),
                        Invariant.IV204.suggestedRemedy()))
                .toList();
    }

    private boolean hasHolderWithFullStorage(StreamAssessment stream) {
        String storage = stream.state().config().storage();
        return context.findRunning(server -> server.live().usage().isFull(storage)).stream()
                .anyMatch(stream.holders()::contains);
    }

    /** A server that restarts while an account is expired does not start its streams. */
    List<Refusal> checkAccountsAreActive() {
        return refuseForInactiveAccounts(
                context.streamsOfInactiveAccounts(), "Servers would not start them again after a restart");
    }

    private List<Refusal> refuseForInactiveAccounts(List<StreamAssessment> streams, String impact) {
        List<String> accounts = streams.stream()
                .map(stream -> context.snapshot().accountName(stream.account()))
                .distinct()
                .toList();
        if (accounts.isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(Reason.ACCOUNT_INACTIVE, """
                %s [has|have] expired, but still [has|have] streams. %s.
                Renew each account, as `stretchc status TOPOLOGY` describes. Then run this command again.""", accounts, impact));
    }

    /** No replica of an expired account can move, so it would be lost with a server that leaves. */
    List<Refusal> checkAccountsOnUndeclaredServersAreActive() {
        List<StreamAssessment> stranded = context.streamsOfInactiveAccounts().stream()
                .filter(stream -> stream.holders().stream()
                        .anyMatch(holder -> context.model(holder).isEmpty()))
                .toList();
        return refuseForInactiveAccounts(stranded, "Their replicas cannot move off the servers that are being removed");
    }

    List<Refusal> checkSelectedStreamsExist() {
        return selectedStreams.stream()
                .filter(selected -> context.streams(List.of(selected)).isEmpty())
                .map(selected -> Refusal.of(Reason.UNKNOWN_STREAM, """
                Stream `%s` does not exist.

                Pass it as ACCOUNT/STREAM, as shown by `stretchc status TOPOLOGY`, or omit `--stream` to select
                all streams.""", selected))
                .toList();
    }

    /** A stream with two replicas has no leader while one restarts, so a rolling restart gives it a third. */
    List<Refusal> checkTwoReplicaStreamsCanGrow() {
        PlacementSearch placements = PlacementSearch.amongSurvivors(context);
        return context.streams(stream -> stream.replicas() == 2
                        && context.hasCredentialsFor(stream.id())
                        && !placements.forStream(stream).canHold(stream.tags(), 3))
                .map(stream -> Refusal.of(Reason.NO_THIRD_REPLICA, """
                Stream `%s` would reject writes during the rolling restart. It has two replicas, and no server
                is available for a temporary third.

                Give a third server its placement tags (%s) and a distinct unique tag.""", stream.id(), stream.tags()))
                .toList();
    }

    /** A plan waits for a move that can finish, but not for one that lacks a leader or a peer. */
    List<Refusal> checkNoneIsStuckOrPartlyReplicated() {
        List<StreamId> moving = context.streamIds(stream -> stream.isMoving() && !stream.isMoveUnderWay(context));
        List<StreamAssessment> underReplicated = context.streams(stream -> !stream.isMoving()
                        && stream.replicas() > 2
                        && stream.isDegraded()
                        && !stream.hasNoSurvivor()
                        && !hasUnloadedReplica(stream)
                        && !stream.isLeftUnrecovered(context))
                .toList();
        if (moving.isEmpty() && underReplicated.isEmpty()) {
            return List.of();
        }
        var problem = new StringJoiner(" ").add("Not all streams are fully replicated.");
        if (!moving.isEmpty()) {
            problem.add(Messages.format("Streams being moved: %s.", moving));
        }
        if (!underReplicated.isEmpty()) {
            problem.add(describeUnderReplicated(underReplicated));
        }
        Optional<StreamAssessment> leftToOwner =
                underReplicated.stream().filter(this::needsOwnerToAddPeers).findFirst();
        if (leftToOwner.isPresent()) {
            StreamAssessment stream = leftToOwner.get();
            var owner = new OwnerEdits(context, stream);
            return List.of(new Refusal(
                    Reason.STREAM_NOT_SETTLED,
                    problem + " " + Messages.format("""
                            nats-server does not add the missing peers of `%s`, and its account has no credentials.""", stream.id()),
                    "Have its owner run "
                            + Messages.quoteVerbatim(
                                    owner.scaleDown(stream.peers().size()))
                            + " and, if enough servers match its placement, "
                            + Messages.quoteCommands(owner.scale(stream.peers().size(), stream.replicas()))
                            + ". Then run this command again."));
        }
        return List.of(Refusal.of(Reason.STREAM_NOT_SETTLED, """
                %s

                Wait until `stretchc status --watch TOPOLOGY` shows all replicas as current, then run this
                command again.""", problem));
    }

    private boolean needsOwnerToAddPeers(StreamAssessment stream) {
        return stream.leader() != null
                && stream.holders().size() == stream.peers().size()
                && stream.lacksPeerSinceRemoval(context)
                && !context.hasCredentialsFor(stream.id())
                && !ServerFact.MISSING_REPLICAS_REFILLED.isTrueFor(context.version());
    }

    /** Returns a sentence that lists streams with their reachable and configured replicas. */
    static String describeUnderReplicated(List<StreamAssessment> streams) {
        List<String> entries = streams.stream()
                .map(stream -> Messages.format(
                        "`%s` (%s/%s)", stream.id(), stream.holders().size(), stream.replicas()))
                .toList();
        return "Under-replicated streams: " + Messages.joinAbbreviated(entries, MAX_LISTED_STREAMS, MAX_LISTED_STREAMS)
                + ".";
    }
}
