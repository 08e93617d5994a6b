package io.stretchc.cluster.snapshot;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks for statements of a snapshot that no cluster can make together, since each server reports its own copies and its
 * own leadership. Plans count copies, so nothing may be planned from a snapshot that contradicts itself.
 */
public final class Contradiction {
    private final Set<ServerName> answering;

    /** Each is a hash, and the same few names are in every stream. */
    private final Map<ServerName, String> peers = new HashMap<>();

    private @Nullable String found;

    private Contradiction(ClusterSnapshot snapshot) {
        answering = snapshot.servers().stream().map(ServerState::name).collect(Collectors.toSet());
        for (ServerState server : snapshot.servers()) {
            named(server.name(), server.peer(), "the cluster");
        }
        meta(snapshot.meta());
        var streams = new HashSet<List<String>>();
        for (StreamState stream : snapshot.streams()) {
            var group = new Group(stream, null);
            claim(streams.add(List.of(stream.account(), stream.name())), "%s is listed twice", group);
            stream(stream, group);
        }
    }

    /** A group of a stream or its consumer; its name is needed only if there is a contradiction. */
    private record Group(StreamState stream, @Nullable ConsumerState consumer) {
        @Override
        public String toString() {
            return (consumer == null ? "" : "the consumer " + Messages.of(consumer.name()) + " of ") + "the stream "
                    + Messages.of(stream.name()) + " of " + Messages.of(stream.account());
        }
    }

    /** The first contradiction, as the end of a sentence; empty if there is none. */
    public static Optional<String> in(ClusterSnapshot snapshot) {
        return Optional.ofNullable(new Contradiction(snapshot).found);
    }

    /** Notes the first statement that does not hold. */
    @FormatMethod
    private void claim(boolean holds, @FormatString String otherwise, @Nullable Object... values) {
        if (!holds && found == null) {
            found = Messages.text(otherwise, values);
        }
    }

    private void named(ServerName name, String peer, Object where) {
        String own = peers.computeIfAbsent(name, ServerName::peerId);
        claim(own.equals(peer), """
                in %s, the server `%s` has the peer id `%s`, but the one of its name is
                `%s`""", where, name, peer, own);
    }

    private void meta(MetaGroup meta) {
        String name = "the meta group";
        int listed = meta.members().size();
        claim(meta.size() >= listed, "%s has %s members, but lists %s", name, meta.size(), listed);
        for (ServerName claim : meta.now().claims()) {
            claim(answering.contains(claim), "`%s` claims to lead %s, but did not answer", claim, name);
        }
        ServerName leader = meta.now().leader();
        boolean claims = leader == null || meta.now().claims().equals(List.of(leader));
        claim(claims, "`%s` leads %s, but does not claim to", leader, name);
        members(meta.members(), leader, name);
    }

    private void stream(StreamState stream, Group name) {
        ServerName leader = stream.now().leader();
        int replicas = stream.config().replicas();
        claim(replicas >= 0, "%s has %s replicas", name, replicas);
        members(stream.members(), leader, name);
        boolean held = !stream.now().copies().isEmpty();
        claim(!held || !stream.members().isEmpty(), "%s has copies, but no members", name);
        claim(!held || replicas > 0, "%s has copies, but no replicas", name);
        var holders = new HashSet<ServerName>();
        for (StreamState.Copy copy : stream.now().copies()) {
            ServerName server = copy.server();
            claim(answering.contains(server), "`%s` reports a copy of %s, but did not answer", server, name);
            claim(holders.add(server), "`%s` reports two copies of %s", server, name);
            claim(possible(copy), """
                    the copy of %s on `%s` has %s messages from %s to
                    %s""", name, server, copy.messages(), copy.firstSequence(), copy.lastSequence());
        }
        claim(leader == null || holders.contains(leader), "`%s` leads %s, but reports no copy of it", leader, name);
        for (ConsumerState consumer : stream.consumers()) {
            ServerName leads = consumer.now() == null ? null : consumer.now().leader();
            members(consumer.members(), leads, new Group(stream, consumer));
        }
    }

    /** Sequences that were never used, and messages that were deleted, make a copy have fewer messages than sequences. */
    private static boolean possible(StreamState.Copy copy) {
        long sequences = copy.lastSequence() - copy.firstSequence() + 1;
        return copy.messages() >= 0
                && copy.bytes() >= 0
                && copy.firstSequence() >= 0
                && copy.lastSequence() >= 0
                && sequences >= 0
                && (copy.messages() == 0 || copy.messages() <= sequences);
    }

    private void members(List<Member> members, @Nullable ServerName leader, Object name) {
        var known = new HashSet<String>();
        for (Member member : members) {
            claim(known.add(member.peer()), "%s counts the peer `%s` twice", name, member.peer());
            if (member.name() != null) {
                named(member.name(), member.peer(), name);
            }
            long lag = member.now().lag();
            claim(lag >= 0, "%s has a member that is %s entries behind", name, lag);
        }
        if (leader != null) {
            boolean counted = known.isEmpty() || known.contains(peers.computeIfAbsent(leader, ServerName::peerId));
            claim(answering.contains(leader), "`%s` leads %s, but did not answer", leader, name);
            claim(counted, "`%s` leads %s, but is no member of it", leader, name);
        }
    }
}
