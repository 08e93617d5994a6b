package io.stretchc.cluster.observe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ClusterSnapshot.Group;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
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
 * Finds out which members keep up with their leaders. While clients write, a member across a link is some entries behind at
 * every look. It keeps up if it soon has what its leader had at the first look. This looks again, at most three times and
 * within a second, at the servers of groups with a member that was behind, and only at what they have.
 */
record LaterLook(ClusterQuery system, Timeouts patience) {
    /** The pauses before the looks: entries need time to travel. */
    private static final List<Duration> PAUSES =
            List.of(Duration.ofMillis(50), Duration.ofMillis(200), Duration.ofMillis(500));

    /**
     * How far a member is. Nothing but progress changes it.
     *
     * @param last the last sequence of a stream; the last delivery of a consumer; the last entry of the meta group
     * @param floor the ack floor of a consumer
     * @param held the number of messages that a stream holds, or that wait for a consumer's acks
     */
    private record Place(long last, long floor, long held) {
        static Place of(StreamState.Copy copy) {
            return new Place(copy.lastSequence(), 0, copy.messages());
        }

        static Place of(ConsumerState.Now now) {
            return new Place(now.deliveredConsumer(), now.ackFloor(), now.ackPending());
        }

        boolean reaches(Place other) {
            return last >= other.last && floor >= other.floor;
        }
    }

    /** A server as a member of a group. */
    private record Part(Group group, String peer) {}

    /** What one look found: how far each member is, and which of them its leader calls current, with nothing missing. */
    private record Found(Map<Part, Place> places, Set<Part> current) {
        void add(Group group, String peer, Place place, boolean leads, List<Member> members) {
            places.put(new Part(group, peer), place);
            members.stream().filter(m -> leads && m.standsStill()).forEach(m -> current.add(new Part(group, m.peer())));
        }
    }

    /** A member that was behind, and what the leader of its group had first. */
    private record Late(
            Group group,
            ServerState server,
            ServerState leader,
            @Nullable Place first) {
        Part part() {
            return new Part(group, server.peer());
        }
    }

    /** The same snapshot, in which each member that was behind tells whether it keeps up. */
    ClusterSnapshot judge(ClusterSnapshot seen) throws QueryFault {
        List<Late> behind = behind(seen);
        var keeps = new HashMap<Part, Boolean>();
        behind.forEach(l -> keeps.put(l.part(), false));
        for (int i = 0; i < PAUSES.size() && !behind.isEmpty(); i++) {
            system.pause(PAUSES.get(i));
            Found found = look(behind);
            var still = new ArrayList<Late>();
            for (Late l : behind) {
                Place later = found.places().get(new Part(l.group(), l.leader().peer()));
                Place first = l.first() == null ? later : l.first();
                Place has = found.places().get(l.part());
                boolean moves = found.current().contains(l.part()) || !Objects.equals(later, first);
                if (first != null && later != null && has != null && has.reaches(first) && moves) {
                    keeps.put(l.part(), true);
                } else {
                    still.add(new Late(l.group(), l.server(), l.leader(), first));
                }
            }
            behind = still;
        }
        return keeps.isEmpty()
                ? seen
                : seen.replacing((group, m) -> {
                    Boolean does = keeps.get(new Part(group, m.peer()));
                    return does == null ? m : m.keepingUp(does);
                });
    }

    private static List<Late> behind(ClusterSnapshot seen) {
        var start = new Start(
                seen.members().stream()
                        .filter(s -> s.jetstream() == ServerState.JetStream.ENABLED)
                        .collect(Collectors.toMap(ServerState::name, s -> s, (one, other) -> other)),
                new ArrayList<>());
        start.add(Group.META, seen.meta().now().leader(), null, seen.meta().members(), Map.of());
        for (StreamState s : seen.streams()) {
            var held = new HashMap<String, Place>();
            s.now().copies().forEach(c -> held.put(c.server().peerId(), Place.of(c)));
            ServerName leader = s.now().leader();
            Place first = leader == null ? null : held.get(leader.peerId());
            start.add(new Group(s.account(), s.name(), ""), leader, first, s.members(), held);
            for (ConsumerState c : s.consumers()) {
                if (c.now() != null) {
                    var group = new Group(s.account(), s.name(), c.name());
                    start.add(group, c.now().leader(), Place.of(c.now()), c.members(), Map.of());
                }
            }
        }
        return start.behind();
    }

    /** The servers that answer, and those of their members that are behind at the first look. */
    private record Start(Map<ServerName, ServerState> servers, List<Late> behind) {
        /** Leaders call a new replica current as soon as it knows the entries, while it still fetches the messages. */
        void add(
                Group group,
                @Nullable ServerName name,
                @Nullable Place first,
                List<Member> members,
                Map<String, Place> held) {
            ServerState leader = name == null ? null : servers.get(name);
            for (Member m : members) {
                Place has = held.get(m.peer());
                boolean late = !m.standsStill() || (has != null && first != null && !has.reaches(first));
                ServerState server = m.name() == null ? null : servers.get(m.name());
                if (late && leader != null && server != null && !m.is(leader.name())) {
                    behind.add(new Late(group, server, leader, first));
                }
            }
        }
    }

    private Found look(List<Late> behind) throws QueryFault {
        var accounts = new LinkedHashMap<ServerState, SortedSet<String>>();
        behind.stream()
                .filter(l -> !l.group().equals(Group.META))
                .forEach(l -> List.of(l.leader(), l.server())
                        .forEach(s -> accounts.computeIfAbsent(s, n -> new TreeSet<>())
                                .add(l.group().account())));
        boolean consumers = behind.stream().anyMatch(l -> !l.group().consumer().isEmpty());
        var found = new Found(new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet());
        var tasks = new ArrayList<Callable<Boolean>>();
        accounts.forEach((server, some) -> tasks.add(() -> streams(server, some, consumers, found)));
        behind.stream()
                .filter(l -> l.group().equals(Group.META))
                .limit(1)
                .forEach(l -> tasks.add(() -> meta(l.leader(), found)));
        JetStreamReader.atOnce(tasks, patience.parallel());
        return found;
    }

    private boolean streams(ServerState server, SortedSet<String> accounts, boolean consumers, Found found)
            throws QueryFault {
        String one =
                accounts.size() == 1 ? "\"account\":" + JsonNodeFactory.instance.textNode(accounts.first()) + "," : "";
        Reply reply =
                ask(server, "JSZ", "{" + one + "\"accounts\":true,\"streams\":true,\"consumer\":" + consumers + "}");
        if (!(reply instanceof Reply.Answer answer)) {
            return false;
        }
        try {
            JetStreamAnswer.read(new StringReader(answer.text()), server.name(), report -> {
                var stream = new Group(report.account(), report.name(), "");
                found.add(stream, server.peer(), Place.of(report.copy()), report.leads(), report.members());
                for (StreamReport.ConsumerReport c : report.consumers()) {
                    ConsumerState state = c.state();
                    var consumer = new Group(report.account(), report.name(), state.name());
                    found.add(consumer, server.peer(), Place.of(c.at()), state.now() != null, state.members());
                }
            });
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Servers before 2.10.18 do not tell how far the members of the meta group are, but only which of them are current. */
    private boolean meta(ServerState leader, Found found) throws QueryFault {
        JsonNode group = ask(leader, "RAFTZ", "{\"group\":\"_meta_\"}")
                .tree()
                .path("data")
                .findPath("_meta_");
        long committed = group.path("committed").asLong();
        if (committed > 0) {
            found.add(Group.META, leader.peer(), new Place(committed, 0, 0), false, List.of());
            group.path("peers").properties().forEach(p -> {
                long at = p.getValue().path("last_replicated_index").asLong();
                var member = new Member(null, p.getKey(), new Member.Now(at >= committed, false, 0, Duration.ZERO));
                found.add(Group.META, p.getKey(), new Place(at, 0, 0), true, List.of(member));
            });
            return true;
        }
        JsonNode meta = ask(leader, "JSZ", "{}").tree().path("data").path("meta_cluster");
        List<Member> members = GroupReader.members(
                meta, leader.name(), meta.path("cluster_size").asInt());
        members.forEach(m -> found.add(Group.META, m.peer(), new Place(0, 0, 0), true, members));
        return true;
    }

    private Reply ask(ServerState server, String what, String payload) throws QueryFault {
        return ServerAnswer.ask(system, server, what, payload, patience.answer());
    }
}
