package io.stretchc.recovery.steps;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the Raft groups in which stand-ins could elect an empty leader.
 *
 * <p>An empty server votes only for a group that it takes for new. What it learns while it catches up with the meta
 * group, from a Raft snapshot or from the log, is not new to it. But an entry counts as committed only with a later one,
 * so the last entries of the log reach it afterwards (2.12.15, 2.14.11). The log cannot be read. The times of creation
 * show which groups may be in its tail.
 */
public final class YoungGroups {
    /** A creation was committed before one that is this much later was proposed. */
    private static final Duration TIME_TO_COMMIT = Duration.ofSeconds(5);

    private final ClusterSnapshot snapshot;
    private final List<ServerName> standIns;
    private final Instant oldestInTail;

    /**
     * A stream or durable consumer.
     *
     * @param name that of its Raft group; null if no server reports it
     */
    public record Group(String title, @Nullable String name, List<Member> members) {}

    private YoungGroups(ClusterSnapshot snapshot, List<ServerName> standIns, Instant oldestInTail) {
        this.snapshot = snapshot;
        this.standIns = standIns;
        this.oldestInTail = oldestInTail;
    }

    /**
     * Returns the groups that have something to lose, and whose quorum the stand-ins would be.
     *
     * @param postponesSnapshots whether a server is configured to write no Raft snapshot of a short log
     */
    public static List<Group> findEndangered(
            ClusterSnapshot snapshot, List<ServerName> standIns, boolean postponesSnapshots) {
        List<ServerName> survivors = snapshot.voters().stream()
                .map(ServerState::name)
                .filter(server -> !standIns.contains(server))
                .toList();
        if (new MetaSnapshotSaved(survivors).holds(snapshot)) {
            return List.of();
        }
        Stream<Instant> notPersisted = snapshot
                .latestServerTime()
                .filter(now -> !postponesSnapshots)
                .map(now -> now.minus(MetaSnapshotSaved.TIME_TO_SAVE))
                .stream();
        Stream<Instant> notFollowed = streamCreationTimes(snapshot).map(time -> time.minus(TIME_TO_COMMIT));
        Instant oldestInTail = Stream.concat(notPersisted, notFollowed)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        return new YoungGroups(snapshot, standIns, oldestInTail).find();
    }

    private static Stream<Instant> streamCreationTimes(ClusterSnapshot snapshot) {
        return snapshot.streams().stream()
                .flatMap(stream -> Stream.concat(
                        Stream.ofNullable(stream.live().latestCreation()),
                        stream.consumers().stream().flatMap(consumer -> Stream.ofNullable(consumer.created()))));
    }

    private List<Group> find() {
        return snapshot.streams().stream()
                .filter(stream -> stream.maxOverReplicas(StreamState.Replica::lastSequence) > 0)
                .flatMap(this::findYoung)
                .filter(group -> Quorum.isReachedAmong(group.members(), member -> member.isAnyOf(standIns)))
                .toList();
    }

    /** A move gives a stream and its consumers new peers at an unknown time. */
    private Stream<Group> findYoung(StreamState stream) {
        boolean isMoving = stream.members().size() > stream.config().replicas();
        String path = StreamId.of(stream).path();
        Stream<Group> own = isMoving || mayBeInTail(stream.live().latestCreation())
                ? Stream.of(new Group(path, stream.live().raftGroup(), stream.members()))
                : Stream.empty();
        Stream<Group> consumers = stream.consumers().stream()
                .filter(consumer -> consumer.durable() && (isMoving || mayBeInTail(consumer.created())))
                .map(consumer -> new Group(path + "/" + consumer.name(), consumer.raftGroup(), consumer.members()));
        return Stream.concat(own, consumers);
    }

    private boolean mayBeInTail(@Nullable Instant created) {
        return created == null || !created.isBefore(oldestInTail);
    }
}
