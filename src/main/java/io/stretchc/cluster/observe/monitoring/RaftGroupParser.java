package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the {@code leader} and {@code replicas} of a Raft group in a JSZ reply. A leader lists the other members with
 * their state. Followers of streams list them too, and on 2.15 so do followers of the meta group, but only the names
 * are meaningful. Up to 2.14, only RAFTZ shows the members of a meta group without a leader.
 */
public final class RaftGroupParser {
    /** The text that nats-server (2.10 to 2.15) shows instead of a name if it only knows the peer id. */
    private static final Pattern UNKNOWN_NAME = Pattern.compile("Server name unknown at this time \\(peerID: (.*)\\)");

    private RaftGroupParser() {}

    /**
     * Assembles the meta group of one JetStream domain. Gateways join several clusters into one meta group, while leaf
     * nodes with their own domain have a separate one.
     */
    public static MetaGroup assembleMetaGroup(List<ServerReport> reports, @Nullable String domain) {
        List<ServerReport> inDomain = reports.stream()
                .filter(s ->
                        !s.meta().isMissingNode() && Objects.equals(s.state().domain(), domain))
                .sorted(Comparator.comparing(s -> s.state().name()))
                .toList();
        List<ServerReport> claimants =
                inDomain.stream().filter(s -> s.state().claimsMetaLeadership()).toList();
        List<ServerName> claims =
                claimants.stream().map(s -> s.state().name()).distinct().toList();
        if (claims.size() == 1) {
            ServerReport leader = claimants.get(0);
            return new MetaGroup(metaGroupSize(leader), metaMembers(leader), new MetaGroup.Live(claims.get(0), claims));
        }
        List<Member> longestList = inDomain.stream()
                .filter(s -> !s.meta().path("replicas").isEmpty())
                .map(RaftGroupParser::metaMembers)
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
        int size =
                inDomain.stream().mapToInt(RaftGroupParser::metaGroupSize).max().orElse(0);
        return new MetaGroup(size, longestList, new MetaGroup.Live(null, claims));
    }

    private static int metaGroupSize(ServerReport report) {
        return report.meta().path("cluster_size").asInt();
    }

    private static List<Member> metaMembers(ServerReport report) {
        return parseMembers(report.meta(), report.state().name(), metaGroupSize(report));
    }

    static ServerState.MetaView parseMetaView(JsonNode meta, ServerState.@Nullable MetaLog log) {
        int size = meta.path("cluster_size").asInt();
        int needed = meta.path("quorum_needed").asInt();
        return new ServerState.MetaView(
                parseLeader(meta),
                size,
                needed,
                meta.path("rescue").asBoolean(),
                log,
                isLogSaved(meta),
                parseLastSave(meta));
    }

    /** The versions that can postpone a Raft snapshot ({@code meta_compact}) also report when they wrote the last one. */
    private static @Nullable Long parseLastSave(JsonNode meta) {
        if (!meta.has("snapshot") || isLogSaved(meta)) {
            return null;
        }
        return StreamReading.parseTime(meta.at("/snapshot/last_time"))
                .map(time -> Math.max(0, time.getEpochSecond()))
                .orElse(0L);
    }

    /** Returns whether JSZ states that the meta log is all in a Raft snapshot. Not every version of 2.12 reports that. */
    static boolean isLogSaved(JsonNode meta) {
        JsonNode pending = meta.path("snapshot").path("pending_entries");
        return pending.isNumber() && pending.asLong() == 0;
    }

    /**
     * Adds the peers from RAFTZ to the {@code meta_cluster} of a JSZ reply, if that lists none. A server also lists an
     * arbiter that has only taken part in an election, as a surplus peer that is not {@code known} (2.10.27).
     */
    static void addPeersFromRaftz(JsonNode meta, JsonNode group) {
        if (meta instanceof ObjectNode metaObject
                && group.isObject()
                && meta.path("replicas").isEmpty()) {
            ArrayNode replicas = metaObject.putArray("replicas");
            JsonNode peers = group.path("peers");
            boolean hasSurplus = peers.size() >= meta.path("cluster_size").asInt();
            peers.properties().stream()
                    .filter(p -> !hasSurplus || p.getValue().path("known").asBoolean(true))
                    .forEach(p -> replicas.addObject()
                            .put("name", p.getValue().path("name").asText())
                            .put("peer", p.getKey()));
        }
    }

    /** Returns the leader that the reporting server names, or null. */
    public static @Nullable ServerName parseLeader(JsonNode group) {
        String leader = group.path("leader").asText("");
        return leader.isEmpty() ? null : new ServerName(leader);
    }

    /**
     * Returns the members of a group, including the reporting server.
     *
     * @param size the configured number of members; a follower that lists this many others is not a member itself
     */
    public static List<Member> parseMembers(JsonNode group, ServerName self, int size) {
        boolean isLeader = self.equals(parseLeader(group));
        var members = new ArrayList<Member>();
        boolean listsSelf = false;
        String ownPeer = self.peerId();
        for (JsonNode replica : group.path("replicas")) {
            Member.Live state =
                    isLeader ? parseReplicationState(replica, group) : Member.Live.withoutLag(/* current= */ false);
            Member member = parseMember(replica, state);
            listsSelf |= member.peer().equals(ownPeer);
            members.add(member);
        }
        if (!listsSelf && (isLeader || members.size() < size)) {
            members.add(new Member(self, ownPeer, Member.Live.withoutLag(isLeader)));
        }
        return members;
    }

    private static Member parseMember(JsonNode replica, Member.Live state) {
        String name = replica.path("name").asText("");
        Matcher unknown = UNKNOWN_NAME.matcher(name);
        String peer = replica.path("peer").asText("");
        if (name.isEmpty() || unknown.matches()) {
            return new Member(null, peer.isEmpty() ? unknown.group(1) : peer, state);
        }
        var server = new ServerName(name);
        return new Member(server, peer.isEmpty() ? server.peerId() : peer, state);
    }

    private static Member.Live parseReplicationState(JsonNode replica, JsonNode group) {
        return new Member.Live(
                replica.path("current").asBoolean() && !awaitsFirstCommit(group),
                replica.path("offline").asBoolean(),
                replica.path("lag").asLong(),
                Duration.ofNanos(replica.path("active").asLong()));
    }

    /**
     * Returns whether the leader has won its election, but has not applied an entry of its term. It serves no requests
     * yet, and can call a follower current that has acknowledged nothing (2.12.15). Only servers that report
     * {@code traffic_account} show this state, by omitting {@code leader_since}: 2.11.9 added both.
     */
    private static boolean awaitsFirstCommit(JsonNode group) {
        return group.has("traffic_account") && !group.has("leader_since");
    }
}
