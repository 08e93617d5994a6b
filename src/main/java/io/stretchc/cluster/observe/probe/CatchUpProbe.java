package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.monitoring.JetStreamReader;
import io.stretchc.cluster.observe.monitoring.JszPager;
import io.stretchc.cluster.observe.monitoring.JszParser;
import io.stretchc.cluster.observe.monitoring.RaftGroupParser;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.observe.monitoring.StreamReport;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ClusterSnapshot.Group;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Determines which lagging members keep up with their leaders. Under load, a member in another site is some entries
 * behind at every observation. It keeps up if it soon reaches the position that its leader had at first. The probe
 * queries the affected servers again, at most three times within a second.
 */
record CatchUpProbe(ClusterQuery system, Timeouts timeouts) {
    /** The pause before each round, during which entries can replicate. */
    private static final List<Duration> PAUSES =
            List.of(Duration.ofMillis(50), Duration.ofMillis(200), Duration.ofMillis(500));

    /**
     * The position of a member in its group.
     *
     * @param last the last sequence of a stream, the last delivery of a consumer, or the last entry of the meta group
     * @param ackFloor that of a consumer; otherwise 0
     * @param messages the messages of a stream, or the pending acks of a consumer; only used to notice activity
     */
    private record Position(long last, long ackFloor, long messages) {
        static Position of(StreamState.Replica replica) {
            return new Position(replica.lastSequence(), 0, replica.messages());
        }

        static Position of(ConsumerState.Live consumer) {
            return new Position(consumer.deliveredConsumerSequence(), consumer.ackFloor(), consumer.ackPending());
        }

        static Position ofRaftIndex(long index) {
            return new Position(index, 0, 0);
        }

        boolean hasReached(Position other) {
            return last >= other.last && ackFloor >= other.ackFloor;
        }
    }

    private record MemberId(Group group, String peer) {}

    /** The results of one round: the position of each member, and the members that their leader reports without lag. */
    private record Round(Map<MemberId, Position> positions, Set<MemberId> upToDate) {
        void addPosition(Group group, String peer, Position position) {
            positions.put(new MemberId(group, peer), position);
        }

        void addLeaderView(Group group, List<Member> members) {
            members.stream().filter(Member::hasNoLag).forEach(m -> upToDate.add(new MemberId(group, m.peer())));
        }
    }

    /**
     * A member that is behind.
     *
     * @param target the first known position of its leader, which it must reach; null until there is one
     */
    private record Laggard(
            Group group,
            ServerState server,
            ServerState leader,
            @Nullable Position target) {
        MemberId id() {
            return new MemberId(group, server.peer());
        }

        boolean isInMetaGroup() {
            return group.equals(Group.META);
        }
    }

    /** Returns the snapshot with {@code keepsUp} set for each member that was behind. */
    ClusterSnapshot probe(ClusterSnapshot snapshot) throws QueryFault {
        List<Laggard> laggards = findLaggards(snapshot);
        if (laggards.isEmpty()) {
            return snapshot;
        }
        var keepsUp = new HashMap<MemberId, Boolean>();
        laggards.forEach(laggard -> keepsUp.put(laggard.id(), false));
        for (int i = 0; i < PAUSES.size() && !laggards.isEmpty(); i++) {
            system.pause(PAUSES.get(i));
            Round round = queryPositions(laggards);
            var stillBehind = new ArrayList<Laggard>();
            for (Laggard laggard : laggards) {
                Position leader = round.positions()
                        .get(new MemberId(laggard.group(), laggard.leader().peer()));
                Position target = laggard.target() == null ? leader : laggard.target();
                Position position = round.positions().get(laggard.id());
                boolean hasReachedTarget =
                        target != null && leader != null && position != null && position.hasReached(target);
                // In an idle group, load does not explain a lag, so the leader must also report none.
                boolean isGroupActive = !Objects.equals(leader, target);
                if (hasReachedTarget && (isGroupActive || round.upToDate().contains(laggard.id()))) {
                    keepsUp.put(laggard.id(), true);
                } else {
                    stillBehind.add(new Laggard(laggard.group(), laggard.server(), laggard.leader(), target));
                }
            }
            laggards = stillBehind;
        }
        return snapshot.withMappedMembers((group, member) -> {
            Boolean result = keepsUp.get(new MemberId(group, member.peer()));
            return result == null ? member : member.withKeepsUp(result);
        });
    }

    private static List<Laggard> findLaggards(ClusterSnapshot snapshot) {
        Map<ServerName, ServerState> servers = snapshot.ownClusterServers().stream()
                .filter(s -> s.jetstream() == ServerState.JetStream.ENABLED)
                .collect(Collectors.toMap(ServerState::name, s -> s, (first, second) -> second));
        var finder = new LaggardFinder(servers, new ArrayList<>());
        finder.scan(
                Group.META,
                snapshot.meta().live().leader(),
                null,
                snapshot.meta().members(),
                Map.of());
        for (StreamState stream : snapshot.streams()) {
            var positions = new HashMap<String, Position>();
            stream.live()
                    .replicas()
                    .forEach(replica -> positions.put(replica.server().peerId(), Position.of(replica)));
            ServerName leader = stream.live().leader();
            Position target = leader == null ? null : positions.get(leader.peerId());
            finder.scan(new Group(stream.account(), stream.name(), ""), leader, target, stream.members(), positions);
            for (ConsumerState consumer : stream.consumers()) {
                ConsumerState.Live live = consumer.live();
                if (live != null) {
                    var group = new Group(stream.account(), stream.name(), consumer.name());
                    finder.scan(group, live.leader(), Position.of(live), consumer.members(), Map.of());
                }
            }
        }
        return finder.laggards();
    }

    /** Collects the lagging members that can be probed: both they and their leader are on the given servers. */
    private record LaggardFinder(Map<ServerName, ServerState> servers, List<Laggard> laggards) {
        void scan(
                Group group,
                @Nullable ServerName leaderName,
                @Nullable Position target,
                List<Member> members,
                Map<String, Position> positions) {
            ServerState leader = leaderName == null ? null : servers.get(leaderName);
            if (leader == null) {
                return;
            }
            for (Member member : members) {
                // Leaders report a new replica as current once it has the Raft entries, while it still fetches
                // messages.
                Position position = positions.get(member.peer());
                boolean lacksMessages = position != null && target != null && !position.hasReached(target);
                ServerState server = member.name() == null ? null : servers.get(member.name());
                if (server != null && !member.is(leader.name()) && (lacksMessages || !member.hasNoLag())) {
                    laggards.add(new Laggard(group, server, leader, target));
                }
            }
        }
    }

    private Round queryPositions(List<Laggard> laggards) throws QueryFault {
        var accountsByServer = new LinkedHashMap<ServerState, SortedSet<String>>();
        for (Laggard laggard : laggards) {
            if (!laggard.isInMetaGroup()) {
                for (ServerState server : List.of(laggard.leader(), laggard.server())) {
                    accountsByServer
                            .computeIfAbsent(server, s -> new TreeSet<>())
                            .add(laggard.group().account());
                }
            }
        }
        boolean withConsumers =
                laggards.stream().anyMatch(l -> !l.group().consumer().isEmpty());
        var round = new Round(new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet());
        var tasks = new ArrayList<Callable<Round>>();
        accountsByServer.forEach((server, accounts) -> tasks.add(() -> {
            queryStreams(server, JszPager.streamsOf(accounts).put("consumer", withConsumers), round);
            return round;
        }));
        laggards.stream()
                .filter(Laggard::isInMetaGroup)
                .findFirst()
                .ifPresent(laggard -> tasks.add(() -> {
                    queryMetaGroup(laggard.leader(), round);
                    return round;
                }));
        JetStreamReader.runInParallel(tasks, timeouts.parallelism());
        return round;
    }

    private void queryStreams(ServerState server, ObjectNode request, Round round) throws QueryFault {
        if (request(server, "JSZ", JsonText.toLine(request)) instanceof Reply.Answer answer) {
            try {
                JszParser.parse(
                        new StringReader(answer.text()), server.name(), report -> addStream(server, report, round));
            } catch (IOException e) {
                // A member without a position does not count as keeping up.
            }
        }
    }

    private static void addStream(ServerState server, StreamReport report, Round round) {
        var stream = new Group(report.account(), report.name(), "");
        round.addPosition(stream, server.peer(), Position.of(report.replica()));
        if (report.isLeader()) {
            round.addLeaderView(stream, report.members());
        }
        for (StreamReport.ConsumerReport consumer : report.consumers()) {
            var group =
                    new Group(report.account(), report.name(), consumer.state().name());
            round.addPosition(group, server.peer(), Position.of(consumer.position()));
            if (consumer.state().live() != null) {
                round.addLeaderView(group, consumer.state().members());
            }
        }
    }

    private void queryMetaGroup(ServerState leader, Round round) throws QueryFault {
        JsonNode raftGroup = request(leader, "RAFTZ", "{\"group\":\"_meta_\"}")
                .tree()
                .path("data")
                .findPath("_meta_");
        long committed = raftGroup.path("committed").asLong();
        if (committed > 0) {
            round.addPosition(Group.META, leader.peer(), Position.ofRaftIndex(committed));
            for (Map.Entry<String, JsonNode> peer : raftGroup.path("peers").properties()) {
                long replicated = peer.getValue().path("last_replicated_index").asLong();
                round.addPosition(Group.META, peer.getKey(), Position.ofRaftIndex(replicated));
                if (replicated >= committed) {
                    round.upToDate().add(new MemberId(Group.META, peer.getKey()));
                }
            }
            return;
        }
        // Servers before 2.10.26 report no positions for the meta group, only which members are current.
        JsonNode meta = request(leader, "JSZ", "{}").tree().path("data").path("meta_cluster");
        List<Member> members = RaftGroupParser.parseMembers(
                meta, leader.name(), meta.path("cluster_size").asInt());
        members.forEach(member -> round.addPosition(Group.META, member.peer(), Position.ofRaftIndex(0)));
        round.addLeaderView(Group.META, members);
    }

    private Reply request(ServerState server, String endpoint, String payload) throws QueryFault {
        return ServerReplyParser.request(system, server, endpoint, payload, timeouts.request());
    }
}
