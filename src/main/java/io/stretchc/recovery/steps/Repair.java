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
     * Restarts a server that is reachable but does not become current. Until a restart, some servers did not learn the
     * subject on which the leader receives replies (2.10.27).
     */
    RESTART_SERVER(
            Duration.ofSeconds(30),
            "a server answers, but does not become a current member",
            "it is started once more",
            "start a server once more"),
    /**
     * Elects another stream leader when a replica makes no progress. In a cluster with 2.14.10 servers, a 2.15.3 leader
     * stopped sending to a restarted replica.
     */
    REPLACE_STALLED_LEADER(
            Duration.ofSeconds(5),
            "a replica gets no more messages from its leader",
            "another server leads the stream",
            "elect a leader again"),
    /**
     * Scales a stream down to its peers and back up. The meta leader does not replace a replica that was removed before
     * it knew of a suitable server (2.12.15).
     */
    RESCALE_STREAM(
            Duration.ofSeconds(15),
            "a stream lacks replicas, and no server takes the free place",
            "it is scaled to its members, and back",
            "scale a stream or consumer, and back"),
    /**
     * Forces elections in a group whose Raft term is lower than the one that the meta leader knows. The group gets no
     * new peer until its term has caught up. This happened after all former peers had lost their disks, one of them
     * twice (2.15.3).
     */
    REELECT_LEADER(
            Duration.ofSeconds(5),
            "the meta leader refuses the leader of a stream or consumer",
            "it is elected again",
            "elect a leader again"),
    /**
     * Sends the configuration of a leaderless stream again, which tells its peers about each other. The leader of a
     * moving stream can hand over before the new peers know each other. They then count only the votes of former peers,
     * and for minutes keep the one that could win from standing for election (2.12.15).
     */
    RESEND_STREAM_CONFIG(
            Duration.ofSeconds(10),
            "enough members of a stream answer, and none leads it",
            "its settings are sent once more, which tells them who its members are",
            "send the settings of a stream again"),
    /**
     * Transfers the leadership of a moving stream to one of its new peers. A distant leader always sees the new peers
     * some entries behind, and therefore never drops the former ones.
     */
    TRANSFER_TO_NEW_PEER(
            Duration.ofSeconds(5),
            "former members stay in the groups of a stream",
            "one of the new members leads it",
            "elect a leader again"),
    /**
     * Scales a consumer down to one replica and back up. The peers of a consumer that has moved count the former peers
     * again if all of them are killed soon after the move (2.14.10).
     */
    RESCALE_CONSUMER(
            Duration.ofSeconds(30),
            "enough members of a consumer answer, and none leads it, or it lacks replicas",
            "it is scaled to one replica, and back",
            "scale a stream or consumer, and back"),
    /**
     * Removes a server again. A removed server that keeps running rejoins the meta group after 53 to 301 s (2.15.1).
     */
    REPEAT_REMOVAL(Duration.ZERO, "a removed server is a member again", "it is removed again", "remove a server again"),
    /** Requests another rescue. A rescue expires after five minutes, on each server separately (2.15). */
    REPEAT_RESCUE(
            Duration.ofSeconds(2), "the rescue ends too soon", "another one is requested", "request another rescue"),
    /** Repeats a leader transfer that a later election has undone. The winner of an election is random. */
    REPEAT_LEADER_MOVE(
            Duration.ofSeconds(10),
            "an election has undone the move of a leader",
            "it is repeated",
            "elect a leader again");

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

    /** Returns the warning of a plan that lists the repairs that its steps may need, or empty if they need none. */
    public static Optional<String> describePossibleRepairs(Collection<Step> steps) {
        List<String> announcements = Arrays.stream(values())
                .filter(repair -> steps.stream().anyMatch(step -> repair.mayBeNeededBy(step.action())))
                .map(repair -> repair.announcement)
                .distinct()
                .toList();
        if (announcements.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("Where the cluster stands still, `apply` may do more than these steps: "
                + String.join("; ", announcements) + ".");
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
            case RESCALE_STREAM, REELECT_LEADER, RESEND_STREAM_CONFIG, TRANSFER_TO_NEW_PEER, RESCALE_CONSUMER ->
                action.awaitedReplicas() > 0;
            case REPEAT_REMOVAL -> action.removedMetaPeer() != null;
            case REPEAT_RESCUE -> action.is(EXPIRES);
            case REPEAT_LEADER_MOVE -> action.is(MOVES_LEADER);
        };
    }
}
