package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.checks.FindingCollector.text;

import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the circumstances of known problems of nats-server that no plan prevents. Each method returns sentences to
 * append to a symptom, with a leading space, or nothing if the snapshot does not show those circumstances.
 */
record KnownCauses(CheckContext context) {

    /** Servers report no removed names, so the removal is only a condition. */
    String ofMissingMetaPeers(List<ServerName> absent) {
        List<ServerName> waiting = context.membership()
                .respondingNames(server ->
                        absent.contains(server.name()) && server.jetstream() == ServerState.JetStream.ENABLED);
        return versionOf(context.snapshot().meta().live().leader())
                .filter(version -> !waiting.isEmpty())
                .map(version -> ServerFact.REMOVED_NAMES_EXPIRE.isTrueFor(version)
                        ? "for five minutes"
                        : "until the other servers have restarted")
                .map(period -> " " + text("""
                        %s [runs|run] with JetStream. The meta group rejects the name of a removed server %s.""", waiting, period))
                .orElse("");
    }

    String ofMissingLeader(StreamState stream) {
        if (!stream.config().isMemoryStorage() || !stream.members().stream().allMatch(context.membership()::isAlive)) {
            return "";
        }
        return " " + text("""
                A memory stream may never elect one after a replica has restarted beside a stale peer. If this lasts,
                change its placement to include another server, and restart none: the messages are only in memory.""");
    }

    String ofLag(StreamState stream) {
        if (stream.maxOverReplicas(Replica::lastSequence) > 0) {
            return "";
        }
        return " " + text("""
                The stream has never had a message, and such a replica can lag after a restart. Restart no other server
                of the stream until it is current.""");
    }

    /** Only the leader of an empty mirror skips to the first sequence of its origin (2.15.4). */
    String ofStoppedReplica(StreamState stream, ServerName server) {
        boolean isEmptyFollowerOfMirror = stream.config().parsed().mirror().isPresent()
                && stream.maxOverReplicas(Replica::lastSequence) > 0
                && stream.replicaOn(server)
                        .filter(replica -> replica.lastSequence() == 0)
                        .isPresent();
        if (!isEmptyFollowerOfMirror
                || versionOf(server)
                        .filter(ServerFact.DELETED_RANGES_REPLICATED::isTrueFor)
                        .isEmpty()) {
            return "";
        }
        return " " + text("""
                It has stored nothing of this mirror. If the error is about a sequence, the origin removed its oldest
                messages while the mirror started, and no restart helps: set `js_raft_delete_range: false` under
                `feature_flags` in `extra`, delete the mirror, then plan and apply.""");
    }

    /** Explains why a stream has no contact with an origin that has a leader. */
    String ofLostContact(StreamState stream) {
        if (context.snapshot().disconnectedOrigins(stream).isEmpty()) {
            return "";
        }
        if (stream.members().size() == 1) {
            return " " + text("""
                    Only a new leader contacts the origin at once, and this stream has no other replica to elect. It
                    reconnects by itself, or with the next plan.""");
        }
        boolean hasGrownFromOne =
                ReplicaGroup.allOf(stream).anyMatch(group -> group.isOfStream() && group.beganWithOnePeer());
        return versionOf(stream.live().leader())
                .filter(version -> hasGrownFromOne && !ServerFact.COPYING_SURVIVES_GROWTH.isTrueFor(version))
                .map(version -> " " + text("""
                        The stream was scaled up from one replica. On nats-server %s, that can stop the copying until
                        another leader is elected, which the next plan does.""", version))
                .orElse("");
    }

    private Optional<ServerVersion> versionOf(@Nullable ServerName server) {
        return Optional.ofNullable(server).flatMap(context.snapshot()::server).map(ServerState::version);
    }
}
