package io.stretchc.cluster.snapshot;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks a snapshot for statements that no real cluster can make together, given that each server reports only its own
 * replicas and its own leadership. Plans count replicas, so nothing may be planned from an inconsistent snapshot.
 */
public final class SnapshotConsistency {
    private final Set<ServerName> responding;

    /** Caches peer ids, which are SHA-256 hashes of the few names that occur in every group. */
    private final Map<ServerName, String> peerIds = new HashMap<>();

    private @Nullable String firstContradiction;

    private SnapshotConsistency(ClusterSnapshot snapshot) {
        responding = snapshot.servers().stream().map(ServerState::name).collect(Collectors.toSet());
    }

    /** Returns the first contradiction, as the end of a sentence; empty if the snapshot is consistent. */
    public static Optional<String> findContradiction(ClusterSnapshot snapshot) {
        var check = new SnapshotConsistency(snapshot);
        check.checkSnapshot(snapshot);
        return Optional.ofNullable(check.firstContradiction);
    }

    private void checkSnapshot(ClusterSnapshot snapshot) {
        for (ServerState server : snapshot.servers()) {
            checkPeerId(server.name(), server.peer(), "the cluster");
        }
        checkMetaGroup(snapshot.meta());
        var streamIds = new HashSet<List<String>>();
        for (StreamState stream : snapshot.streams()) {
            String group = "stream " + Messages.quote(StreamPath.of(stream.account(), stream.name()));
            if (!streamIds.add(List.of(stream.account(), stream.name()))) {
                report("%s is listed twice", group);
            }
            checkStream(stream, group);
        }
    }

    private void checkPeerId(ServerName name, String peer, String group) {
        if (!peerIdOf(name).equals(peer)) {
            report("in %s, server `%s` has peer id `%s`, but its name gives `%s`", group, name, peer, peerIdOf(name));
        }
    }

    private void checkMetaGroup(MetaGroup meta) {
        String group = "the meta group";
        if (meta.size() < meta.members().size()) {
            report(
                    "%s has %s peers, but lists %s",
                    group, meta.size(), meta.members().size());
        }
        for (ServerName claimant : meta.live().claims()) {
            if (!responding.contains(claimant)) {
                report("`%s` claims to lead %s, but is unreachable", claimant, group);
            }
        }
        ServerName leader = meta.live().leader();
        if (leader != null && !meta.live().claims().equals(List.of(leader))) {
            report("`%s` leads %s, but does not claim to", leader, group);
        }
        checkMembers(meta.members(), leader, group);
    }

    private void checkStream(StreamState stream, String group) {
        if (stream.config().replicas() < 0) {
            report("%s has %s replicas", group, stream.config().replicas());
        }
        checkMembers(stream.members(), stream.live().leader(), group);
        checkReplicas(stream, group);
        for (ConsumerState consumer : stream.consumers()) {
            ServerName leader = consumer.live() == null ? null : consumer.live().leader();
            checkMembers(consumer.members(), leader, "consumer " + Messages.quote(consumer.name()) + " of " + group);
        }
    }

    private void checkReplicas(StreamState stream, String group) {
        boolean hasReplicas = !stream.live().replicas().isEmpty();
        if (hasReplicas && stream.members().isEmpty()) {
            report("%s has replicas, but no peers", group);
        }
        if (hasReplicas && stream.config().replicas() <= 0) {
            report("%s has replicas, but a replica count of 0", group);
        }
        var holders = new HashSet<ServerName>();
        for (StreamState.Replica replica : stream.live().replicas()) {
            ServerName server = replica.server();
            if (!responding.contains(server)) {
                report("`%s` reports a replica of %s, but is unreachable", server, group);
            }
            if (!holders.add(server)) {
                report("`%s` reports two replicas of %s", server, group);
            }
            if (!isPlausible(replica)) {
                report(
                        "the replica of %s on `%s` has %s messages in sequences %s to %s",
                        group, server, replica.messages(), replica.firstSequence(), replica.lastSequence());
            }
        }
        ServerName leader = stream.live().leader();
        if (leader != null && !holders.contains(leader)) {
            report("`%s` leads %s, but reports no replica of it", leader, group);
        }
    }

    /** The count of messages is not compared with the sequences: 2.10 can report a mirror with more messages than that. */
    private static boolean isPlausible(StreamState.Replica replica) {
        return replica.messages() >= 0
                && replica.bytes() >= 0
                && replica.firstSequence() >= 0
                && replica.lastSequence() >= 0;
    }

    private void checkMembers(List<Member> members, @Nullable ServerName leader, String group) {
        var peers = new HashSet<String>();
        for (Member member : members) {
            if (!peers.add(member.peer())) {
                report("%s lists peer `%s` twice", group, member.peer());
            }
            if (member.name() != null) {
                checkPeerId(member.name(), member.peer(), group);
            }
            if (member.live().lag() < 0) {
                report(
                        "%s has a peer that is %s entries behind",
                        group, member.live().lag());
            }
        }
        if (leader == null) {
            return;
        }
        if (!responding.contains(leader)) {
            report("`%s` leads %s, but is unreachable", leader, group);
        }
        if (!peers.isEmpty() && !peers.contains(peerIdOf(leader))) {
            report("`%s` leads %s, but is not one of its peers", leader, group);
        }
    }

    private String peerIdOf(ServerName name) {
        return peerIds.computeIfAbsent(name, ServerName::peerId);
    }

    @FormatMethod
    private void report(@FormatString String format, @Nullable Object... values) {
        if (firstContradiction == null) {
            firstContradiction = Messages.format(format, values);
        }
    }
}
