package io.stretchc.recovery.plan.builder;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What the steps built so far will have done to servers and streams. The step factories record each change, so that a
 * later step gets conditions that fit the cluster at that point of the plan instead of the snapshot.
 */
public final class ProjectedState {
    /** A step gives a stream these placement tags. */
    record Move(StreamAssessment stream, List<String> tags) {}

    private static final class StreamChanges {
        /** The tags in the configuration after the last move; null if there was none. */
        private @Nullable List<String> configuredTags;

        /** The last non-empty tags: a stream whose placement is removed stays on the servers that they select. */
        private @Nullable List<String> effectiveTags;

        /** The number of replicas after the last scaling; null if there was none. */
        private @Nullable Integer replicas;

        private boolean finishesEarlierMove;
        private final List<ServerName> removedPeers = new ArrayList<>();

        /** The number of replicas that are moved one by one, through the system account. */
        private int movedReplicas;

        private boolean keepsSites;
    }

    private final StreamChanges unchanged = new StreamChanges();
    private final Map<StreamId, StreamChanges> changesByStream = new HashMap<>();
    private final Set<StreamId> withLimitsRetentionFirst = new HashSet<>();
    private final List<Move> placementChanges = new ArrayList<>();
    private final Set<ServerName> restartedServers = new HashSet<>();
    private final SortedMap<ServerName, List<String>> hostTags;

    ProjectedState(PlanningContext context) {
        hostTags = context.hostTags();
    }

    /** Returns whether any step changes the stream or waits for it. */
    public boolean isInvolved(StreamAssessment stream) {
        return changesByStream.containsKey(stream.id());
    }

    /** Returns whether the stream is moved, is scaled, or loses or moves a replica. */
    public boolean hasPeerChanges(StreamAssessment stream) {
        return isMovedOrScaled(stream.id())
                || !changesOf(stream.id()).removedPeers.isEmpty()
                || movedReplicas(stream.id()) > 0;
    }

    /** Records that an interest stream gets limits retention. */
    void recordLimitsRetention(StreamAssessment stream) {
        if (!hasPeerChanges(stream)) {
            withLimitsRetentionFirst.add(stream.id());
        }
    }

    /** Returns whether an interest stream gets limits retention before any step changes its peers. */
    boolean hasLimitsRetentionFirst(StreamAssessment stream) {
        return withLimitsRetentionFirst.contains(stream.id());
    }

    /** Returns whether the stream still has the peers of the snapshot. Removing its placement changes none. */
    public boolean keepsPeers(StreamAssessment stream) {
        StreamChanges changes = changesOf(stream.id());
        return changes.effectiveTags == null
                && changes.replicas == null
                && changes.removedPeers.isEmpty()
                && changes.movedReplicas == 0;
    }

    /** Returns the peers that steps have taken the stream off by name. */
    List<ServerName> removedPeers(StreamAssessment stream) {
        return Collections.unmodifiableList(changesOf(stream.id()).removedPeers);
    }

    /** Returns whether the planner has chosen the sites of the stream's new replicas, so that it spans no fewer. */
    boolean keepsSites(StreamAssessment stream) {
        return changesOf(stream.id()).keepsSites;
    }

    /** Records that the last steps of a stream leave it in no fewer sites than it is in now. */
    public void recordSitesKept(StreamAssessment stream) {
        involve(stream).keepsSites = true;
    }

    int movedReplicas(StreamId stream) {
        return changesOf(stream).movedReplicas;
    }

    boolean isMovedOrScaled(StreamId stream) {
        StreamChanges changes = changesOf(stream);
        return changes.configuredTags != null || changes.replicas != null;
    }

    boolean isScaled(StreamAssessment stream) {
        return changesOf(stream.id()).replicas != null;
    }

    /** Returns whether a step moves the stream to non-empty placement tags. */
    boolean hasNewPlacement(StreamAssessment stream) {
        return changesOf(stream.id()).effectiveTags != null;
    }

    /** Returns whether an earlier step moves the stream to another cluster. */
    boolean hasChangedCluster(StreamAssessment stream) {
        return stream.changesCluster() && hasNewPlacement(stream);
    }

    /** Returns whether the plan moves the stream to another cluster, and no step has done so yet. */
    boolean isYetToChangeCluster(StreamAssessment stream) {
        return stream.changesCluster() && changesOf(stream.id()).configuredTags == null;
    }

    /** Returns whether a step waits for a move that had begun before the plan. */
    boolean finishesEarlierMove(StreamAssessment stream) {
        return changesOf(stream.id()).finishesEarlierMove;
    }

    boolean hasLeft(ServerName peer, StreamAssessment stream) {
        return changesOf(stream.id()).removedPeers.contains(peer);
    }

    boolean mayHaveNewLeader(StreamAssessment stream) {
        return isInvolved(stream) || stream.holders().stream().anyMatch(restartedServers::contains);
    }

    /** Returns the tags that select the stream's servers. They outlast a move to an empty placement. */
    public List<String> effectiveTags(StreamAssessment stream) {
        return Objects.requireNonNullElse(changesOf(stream.id()).effectiveTags, stream.tags());
    }

    public List<String> configuredTags(StreamAssessment stream) {
        return Objects.requireNonNullElse(changesOf(stream.id()).configuredTags, stream.tags());
    }

    public int replicas(StreamAssessment stream) {
        return Objects.requireNonNullElse(changesOf(stream.id()).replicas, stream.replicas());
    }

    /** Returns the changes of placement tags so far. Scaling and peer replacements are not included. */
    List<Move> placementChanges() {
        return Collections.unmodifiableList(placementChanges);
    }

    /** Returns the survivors and the servers that steps start or retag, without removed ones, with their tags. */
    SortedMap<ServerName, List<String>> hostTags() {
        return Collections.unmodifiableSortedMap(hostTags);
    }

    void recordMove(StreamAssessment stream, List<String> tags) {
        StreamChanges changes = involve(stream);
        changes.configuredTags = tags;
        if (!tags.isEmpty() || stream.targetCluster() != null) {
            changes.effectiveTags = tags;
        }
        placementChanges.add(new Move(stream, tags));
    }

    void recordScaling(StreamAssessment stream, int replicas) {
        involve(stream).replicas = replicas;
    }

    void recordPeerRemoval(StreamAssessment stream, ServerName peer) {
        involve(stream).removedPeers.add(peer);
    }

    void recordReplicaMove(StreamAssessment stream, MoveReplica move) {
        StreamChanges changes = involve(stream);
        changes.movedReplicas++;
        if (move.remaining() == 0) {
            changes.removedPeers.addAll(move.sources());
        }
    }

    void recordWaitForEarlierMove(StreamAssessment stream) {
        involve(stream).finishesEarlierMove = true;
    }

    void recordInvolvement(StreamAssessment stream) {
        involve(stream);
    }

    void recordRestart(ServerName server) {
        restartedServers.add(server);
    }

    void recordServerTags(ServerName server, List<String> tags) {
        hostTags.put(server, tags);
    }

    void recordServerRemoval(ServerName server) {
        hostTags.remove(server);
    }

    private StreamChanges involve(StreamAssessment stream) {
        return changesByStream.computeIfAbsent(stream.id(), id -> new StreamChanges());
    }

    private StreamChanges changesOf(StreamId stream) {
        return changesByStream.getOrDefault(stream, unchanged);
    }
}
