package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.EXPIRES;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * An intervention that {@code apply} may make besides the steps of a plan, when the cluster is stuck in a state that it
 * does not leave by itself. A plan announces the repairs that its steps may need. The executor's {@code RepairRule}s
 * decide when one is made.
 */
public enum Repair {
    /**
     * Restarts a server that is reachable but does not become current, as with {@link
     * io.stretchc.release.ServerFact#START_CAN_BLOCK_RAFT_MESSAGES}.
     */
    RESTART_SERVER(
            Duration.ofSeconds(30),
            "a server is up, but is not becoming a current peer",
            "restarting it",
            "restart a server"),
    /**
     * Elects another stream leader when a replica makes no progress. In a cluster with 2.14.10 servers, a 2.15.3 leader
     * stopped sending to a restarted replica.
     */
    REPLACE_STALLED_LEADER(
            Duration.ofSeconds(5),
            "a replica has stopped receiving messages from its leader",
            "electing another stream leader",
            "trigger a leader election"),
    /**
     * Scales a stream down to its peers and back up. The meta leader does not replace a replica that was removed before
     * it knew of a suitable server (2.12.15).
     */
    RESCALE_STREAM(
            Duration.ofSeconds(15),
            "a stream is under-replicated, and the meta leader is not adding a replica",
            "scaling it down and up again",
            "scale a stream or consumer down and up again"),
    /**
     * Forces elections in a group whose Raft term is lower than the one that the meta leader knows. The group gets no
     * new peer until its term has caught up. This happened after all former peers had lost their disks, one of them
     * twice (2.15.3).
     */
    REELECT_LEADER(
            Duration.ofSeconds(5),
            "the meta leader rejects the leader of a stream or consumer",
            "triggering a leader election",
            "trigger a leader election"),
    /**
     * Sends the configuration of a stream again, which tells its peers about each other. The leader of a
     * moving stream can hand over before the new peers know each other. They then count only the votes of former peers,
     * and for minutes keep the one that could win from standing for election. Or one wins, and ignores the other new peers
     * because it has replayed the former ones from the Raft log (2.12.15). That also happens after a scale-up.
     */
    RESEND_STREAM_CONFIG(
            Duration.ofSeconds(10),
            "a stream has a quorum but no leader, or a leader that ignores some replicas",
            "resending its configuration, which tells its peers about each other",
            "resend the configuration of a stream"),
    /**
     * Transfers the leadership of a moving stream to one of its new peers. A distant leader always sees the new peers
     * some entries behind, and therefore never drops the former ones.
     */
    TRANSFER_TO_NEW_PEER(
            Duration.ofSeconds(5),
            "a moved stream still has its former peers",
            "moving its leader to a new peer",
            "trigger a leader election"),
    /**
     * Scales a consumer down to one replica and back up. The peers of a consumer that has moved count the former peers
     * again if all of them are killed soon after the move (2.14.10). And if a deleted consumer returns, a replica that has
     * kept the former Raft log ignores its leader (2.12.15).
     */
    RESCALE_CONSUMER(
            Duration.ofSeconds(30),
            "a consumer has a quorum but no leader, or a replica that is missing or stays behind",
            "scaling it to one replica and up again",
            "scale a stream or consumer down and up again"),
    /**
     * Scales a consumer with a peer that its stream has left down to one replica and back up. A consumer that moves
     * while peers are removed from its stream can propose one of them again (2.12.15).
     */
    REPLACE_STRAY_REPLICA(
            Duration.ofSeconds(2),
            "a consumer has a peer that its stream has left",
            "scaling it to one replica and up again",
            "scale a stream or consumer down and up again"),

    /**
     * Moves a replica of an interest stream to another server if it has discarded unconsumed messages (2.12.15, 2.15.4).
     */
    REPLACE_INCOMPLETE_REPLICA(
            Duration.ofSeconds(5),
            "a replica of an interest stream lacks unconsumed messages",
            "moving it to another server",
            "replace an incomplete replica"),

    /**
     * Removes a server again. A removed server that keeps running rejoins the meta group after 53 to 301 s (2.15.1).
     */
    REPEAT_REMOVAL(
            Duration.ZERO,
            "a removed server has rejoined the meta group",
            "removing it again",
            "remove a server again"),
    /** Requests another rescue. A rescue expires after five minutes, on each server separately (2.15). */
    REPEAT_RESCUE(
            Duration.ofSeconds(2),
            "the lowered quorum expired too early",
            "repeating META.RESCUE",
            "repeat META.RESCUE"),
    /** Repeats a leader transfer that a later election has undone. Before 2.11, the winner of an election is random, so
     * many attempts must fit into the timeout of the step that waits. */
    REPEAT_LEADER_MOVE(
            Duration.ofSeconds(2),
            "an election has undone a leader move",
            "moving the leader again",
            "trigger a leader election");

    private final Duration delay;
    private final String symptom;
    private final String remedy;
    private final String announcement;

    Repair(Duration delay, String symptom, String remedy, String announcement) {
        this.delay = delay;
        this.symptom = symptom;
        this.remedy = remedy;
        this.announcement = announcement;
    }

    /** Returns a sentence that lists the repairs that the steps of a plan may need, or empty if they need none. */
    public static Optional<String> describePossibleRepairs(Collection<Step> steps) {
        List<String> announcements = Arrays.stream(values())
                .filter(repair -> steps.stream().anyMatch(step -> repair.mayBeNeededBy(step.action())))
                .map(repair -> repair.announcement)
                .distinct()
                .toList();
        if (announcements.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("If a step stalls, `apply` may also: " + String.join("; ", announcements) + ".");
    }

    /** Returns how long the symptom must last before the repair is made. */
    public Duration delay() {
        return delay;
    }

    /** Describes the symptom and the remedy, for the journal and the operator. */
    public String describe() {
        return symptom + ": " + remedy;
    }

    private boolean mayBeNeededBy(Action action) {
        return switch (this) {
            case RESTART_SERVER -> action.startedServer() != null || action.restartedServer() != null;
            case REPLACE_STALLED_LEADER -> action.restartedServer() != null;
            case RESCALE_STREAM,
                    REELECT_LEADER,
                    RESEND_STREAM_CONFIG,
                    TRANSFER_TO_NEW_PEER,
                    RESCALE_CONSUMER,
                    REPLACE_STRAY_REPLICA -> action.awaitedReplicas() > 0;
            case REPLACE_INCOMPLETE_REPLICA -> false; // The loss report announces it, for the streams that it names.
            case REPEAT_REMOVAL -> action.removedMetaPeer() != null;
            case REPEAT_RESCUE -> action.is(EXPIRES);
            case REPEAT_LEADER_MOVE -> action.is(MOVES_LEADER);
        };
    }
}
