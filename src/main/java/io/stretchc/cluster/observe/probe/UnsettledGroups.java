package io.stretchc.cluster.observe.probe;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The streams and consumers of a snapshot that lack a leader or a replica although all their servers respond. Each one
 * looks like that for a moment while an application creates or deletes it, so a later snapshot decides about them.
 * Everything else stays as it was first observed: on a busy cluster, every snapshot has other unsettled groups.
 */
public final class UnsettledGroups {
    /** The pause before each further snapshot. A new group elects its first leader within about a second. */
    private static final List<Duration> PAUSES = List.of(Duration.ofMillis(200), Duration.ofMillis(1000));

    private final ClusterSnapshot snapshot;
    private final Set<String> respondingPeers;

    /** Takes one snapshot. */
    public interface Observation {
        ClusterSnapshot take() throws QueryFault;
    }

    /** Waits between two snapshots. */
    public interface Pause {
        void waitFor(Duration duration) throws QueryFault;
    }

    /** Observes the cluster, and again while groups of the first snapshot are unsettled. */
    public static ClusterSnapshot observeAndConfirm(Pause pause, Observation observation) throws QueryFault {
        ClusterSnapshot snapshot = observation.take();
        for (Duration duration : PAUSES) {
            var unsettled = new UnsettledGroups(snapshot);
            if (unsettled.isEmpty()) {
                break;
            }
            pause.waitFor(duration);
            snapshot = unsettled.updateFrom(observation.take());
        }
        return snapshot;
    }

    private UnsettledGroups(ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
        this.respondingPeers = findRespondingPeers(snapshot);
    }

    private static Set<String> findRespondingPeers(ClusterSnapshot snapshot) {
        return snapshot.ownClusterServers().stream()
                .filter(server -> server.jetstream() == ServerState.JetStream.ENABLED)
                .map(ServerState::peer)
                .collect(Collectors.toSet());
    }

    /**
     * Nothing is created or deleted without a meta leader, and an outage must not be prolonged. Only an election that
     * enough servers can finish is worth waiting for.
     */
    private boolean isEmpty() {
        if (snapshot.meta().live().leader() == null) {
            return snapshot.meta().size() == 0
                    || !Quorum.isReached(respondingPeers.size(), snapshot.meta().size());
        }
        return snapshot.streams().stream()
                .noneMatch(stream -> isUnsettled(stream)
                        || stream.consumers().stream().anyMatch(consumer -> isUnsettled(stream, consumer)));
    }

    /** Returns the snapshot with the later state of its unsettled groups, and without those that are gone. */
    private ClusterSnapshot updateFrom(ClusterSnapshot later) {
        if (snapshot.meta().live().leader() == null
                || !findRespondingPeers(later).equals(respondingPeers)) {
            return later; // More than these groups has changed.
        }
        List<StreamState> streams = snapshot.streams().stream()
                .flatMap(stream -> update(stream, later.stream(stream.account(), stream.name())).stream())
                .toList();
        // What a later listing did not confirm is unknown, and not gone.
        List<Gap> gaps = Stream.concat(
                        snapshot.gaps().stream(), later.gaps().stream().filter(Gap::isFailedListing))
                .toList();
        return snapshot.with(snapshot.servers(), snapshot.meta(), streams).withGaps(gaps);
    }

    private Optional<StreamState> update(StreamState stream, Optional<StreamState> later) {
        if (isUnsettled(stream)) {
            return later;
        }
        List<ConsumerState> consumers = stream.consumers().stream()
                .flatMap(consumer -> isUnsettled(stream, consumer)
                        ? later.flatMap(state -> state.consumer(consumer.name())).stream()
                        : Stream.of(consumer))
                .toList();
        return Optional.of(stream.with(stream.members(), consumers, stream.live()));
    }

    private boolean isUnsettled(StreamState stream) {
        boolean isIncomplete = stream.live().leader() == null
                || Boolean.FALSE.equals(stream.live().listed())
                || stream.live().replicas().size() < stream.members().size()
                || !stream.members().stream().allMatch(Member::keepsUp);
        boolean isElecting = stream.live().leader() == null && hasRespondingQuorum(stream.members());
        return isElecting || (isIncomplete && allRespond(stream.members()));
    }

    private boolean hasRespondingQuorum(List<Member> members) {
        return Quorum.isReachedAmong(members, member -> respondingPeers.contains(member.peer()));
    }

    /** The meta leader lists an ephemeral consumer a moment longer than its server runs it. */
    private boolean isUnsettled(StreamState stream, ConsumerState consumer) {
        if (consumer.isListedOnly()) {
            return allRespond(stream.members());
        }
        boolean isIncomplete =
                consumer.live() == null || !consumer.members().stream().allMatch(Member::keepsUp);
        return consumer.durable() && isIncomplete && allRespond(consumer.members());
    }

    private boolean allRespond(List<Member> members) {
        return !members.isEmpty() && members.stream().allMatch(member -> respondingPeers.contains(member.peer()));
    }
}
