package io.stretchc.cluster.observe.deletions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.monitoring.JetStreamReader;
import io.stretchc.cluster.observe.monitoring.RaftGroupReader;
import io.stretchc.cluster.observe.monitoring.StreamReading;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ConsumerState.Unused;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds, with the system account alone, the unused consumers that look like deleted ones that have come back.
 *
 * <p>Such a consumer keeps its time of creation, but gets an empty Raft log. So its first leader, that of term 1, was
 * elected long after its creation. The other known causes of that are ruled out: a time with one replica, memory storage,
 * a restore, and a creation that had to wait for a meta leader. A creation that an overloaded server has delayed is not,
 * so the result suffices to name a consumer, but never to delete it.
 */
public record ConsumerReturnProbe(ClusterQuery system, Timeouts timeouts) {
    /** Three times the usual timeout of a client that creates a consumer. */
    private static final Duration LONGEST_CREATION = Duration.ofSeconds(15);

    /** Such as {@code C-R3F-oGSFqnzO}: a group in files, which has not had a single replica. */
    private static final Pattern REPLICATED_FILE_GROUP = Pattern.compile("[SC]-R[2-9]F-.+");

    private static final int MAX_CONCURRENT_REQUESTS = 16;

    private record Suspect(ServerState leader, String account, String group, Instant elected) {}

    /** Returns the snapshot with those consumers marked as {@linkplain Unused#returned returned}, and with its gaps. */
    public ClusterSnapshot probe(ClusterSnapshot snapshot) throws QueryFault {
        var reader = new RaftGroupReader(system, timeouts.request());
        return markAll(reader, snapshot).withFurtherGaps(reader.gaps());
    }

    private static ClusterSnapshot markAll(RaftGroupReader reader, ClusterSnapshot snapshot) throws QueryFault {
        List<Suspect> suspects = findSuspects(snapshot);
        Optional<Instant> metaElection = suspects.isEmpty() ? Optional.empty() : readMetaElection(reader, snapshot);
        if (metaElection.isEmpty()) {
            return snapshot;
        }
        var tasks = new ArrayList<Callable<List<String>>>();
        suspects.stream()
                .filter(suspect -> isLongAfter(suspect.elected(), metaElection.get()))
                .collect(Collectors.groupingBy(
                        suspect -> List.of(suspect.leader().name(), suspect.account())))
                .values()
                .forEach(batch -> tasks.add(() -> findGroupsInFirstTerm(reader, batch)));
        if (tasks.isEmpty()) {
            return snapshot;
        }
        var groups = new HashSet<String>();
        JetStreamReader.runInParallel(tasks, MAX_CONCURRENT_REQUESTS).forEach(groups::addAll);
        return snapshot.with(
                snapshot.servers(),
                snapshot.meta(),
                snapshot.streams().stream().map(stream -> mark(stream, groups)).toList());
    }

    private static List<Suspect> findSuspects(ClusterSnapshot snapshot) {
        boolean canTell = snapshot.ownClusterServers().stream()
                        .allMatch(server -> ServerFact.SINGLE_REPLICA_RENAMES_GROUP.isTrueFor(server.version()))
                && snapshot.ownClusterServers().stream()
                        .anyMatch(server -> ServerFact.DELETED_CONSUMERS_RETURN.isTrueFor(server.version()));
        return snapshot.streams().stream()
                .filter(stream -> canTell && isReplicatedInFiles(stream.live().raftGroup()))
                .flatMap(stream ->
                        stream.consumers().stream().flatMap(consumer -> suspect(consumer, stream, snapshot).stream()))
                .toList();
    }

    /** A consumer from a backup is older than the latest creation of its stream. */
    private static Optional<Suspect> suspect(ConsumerState consumer, StreamState stream, ClusterSnapshot snapshot) {
        ConsumerState.Live live = consumer.live();
        String group = consumer.raftGroup();
        Instant created = consumer.created();
        Instant streamCreated = stream.live().latestCreation();
        if (live == null || group == null || created == null || streamCreated == null) {
            return Optional.empty();
        }
        return consumer.findUnused()
                .map(Unused::since)
                .filter(elected ->
                        isReplicatedInFiles(group) && created.isAfter(streamCreated) && isLongAfter(elected, created))
                .flatMap(elected -> snapshot.server(live.leader())
                        .map(leader -> new Suspect(leader, stream.account(), group, elected)));
    }

    private static boolean isReplicatedInFiles(@Nullable String group) {
        return group != null && REPLICATED_FILE_GROUP.matcher(group).matches();
    }

    private static boolean isLongAfter(Instant time, Instant earlier) {
        return time.isAfter(earlier.plus(LONGEST_CREATION));
    }

    private static Optional<Instant> readMetaElection(RaftGroupReader reader, ClusterSnapshot snapshot)
            throws QueryFault {
        Optional<ServerState> leader =
                Optional.ofNullable(snapshot.meta().live().leader()).flatMap(snapshot::server);
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode options = JsonNodeFactory.instance.objectNode().put("group", "_meta_");
        return StreamReading.parseTime(
                reader.read(leader.get(), "RAFTZ", options).findPath("_meta_").path("leader_since"));
    }

    /** Makes one request for suspects with the same leader and account. */
    private static List<String> findGroupsInFirstTerm(RaftGroupReader reader, List<Suspect> batch) throws QueryFault {
        Suspect first = batch.get(0);
        ObjectNode options = JsonNodeFactory.instance.objectNode().put("account", first.account());
        if (batch.size() == 1) {
            options.put("group", first.group());
        }
        JsonNode reported = reader.read(first.leader(), "RAFTZ", options).path(first.account());
        return batch.stream()
                .map(Suspect::group)
                .filter(group -> reported.path(group).path("term").asLong() == 1)
                .toList();
    }

    private static StreamState mark(StreamState stream, Set<String> groups) {
        List<ConsumerState> consumers = stream.consumers().stream()
                .map(consumer -> groups.contains(consumer.raftGroup()) ? markReturned(consumer) : consumer)
                .toList();
        return stream.with(stream.members(), consumers, stream.live());
    }

    private static ConsumerState markReturned(ConsumerState consumer) {
        ConsumerState.Live live = consumer.live();
        Unused unused = live == null ? null : live.unused();
        return live == null || unused == null
                ? consumer
                : consumer.with(consumer.members(), live.withUnused(new Unused(unused.since(), /* returned= */ true)));
    }
}
