package io.stretchc.cluster.status.checks;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.language.topology.ServerName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Names the acknowledged messages that an interest stream keeps until the periodic cleanup of nats-server. If two
 * consumers acknowledge a message at once, each leader can leave its removal to the other. Some or all replicas then
 * keep it, on a healthy cluster (2.12.15).
 */
public final class InterestCleanup {

    /** A cleanup runs every 120 to 150 s, for work queues too. */
    public static final Duration LONGEST_WAIT = Duration.ofMinutes(3);

    /** A younger message may have arrived after the positions of the consumers were read. */
    private static final Duration USUAL_REMOVAL_TIME = Duration.ofSeconds(10);

    private InterestCleanup() {}

    /** Returns whether the first message on each of these servers is too young to have outlasted a cleanup. */
    static boolean isPending(CheckContext context, StreamState stream, List<ServerName> servers) {
        return stream.config().hasInterestRetention()
                && servers.stream()
                        .allMatch(server -> stream.replicaOn(server)
                                .flatMap(replica -> findAgeOfFirstMessage(context.snapshot(), replica))
                                .filter(age -> age.compareTo(LONGEST_WAIT) < 0)
                                .isPresent());
    }

    /** Returns the damage of a stream with acknowledged messages that are old enough to have outlasted a cleanup. */
    public static Optional<ReplicaDamage> findOverdue(ClusterSnapshot snapshot, StreamState stream) {
        return ReplicaDamage.ofAcknowledgedMessages(snapshot, stream)
                .filter(damage -> damage.damaged().stream()
                        .flatMap(server -> stream.replicaOn(server).stream())
                        .flatMap(replica -> findAgeOfFirstMessage(snapshot, replica).stream())
                        .anyMatch(age -> age.compareTo(LONGEST_WAIT) >= 0));
    }

    /** Names the replicas that keep messages although all consumers have finished, even if no replica differs. */
    static void noteFinishedStream(CheckContext context, StreamState stream, FindingCollector findings) {
        boolean areConsumersDone = stream.consumers().stream()
                .map(ConsumerState::live)
                .allMatch(position -> position != null && position.pending() == 0 && position.ackPending() == 0);
        if (!stream.config().hasInterestRetention() || !areConsumersDone) {
            return;
        }
        List<ServerName> servers = stream.live().replicas().stream()
                .filter(replica -> findAgeOfFirstMessage(context.snapshot(), replica)
                        .filter(age -> age.compareTo(USUAL_REMOVAL_TIME) > 0)
                        .isPresent())
                .map(Replica::server)
                .toList();
        if (!servers.isEmpty()) {
            note(context, stream, servers, findings);
        }
    }

    static void note(CheckContext context, StreamState stream, List<ServerName> servers, FindingCollector findings) {
        findings.addNotChecked(
                Invariant.IV209,
                "whether the cleanup of nats-server removes the acknowledged messages that %s still has on %s",
                context.subject(stream).text(),
                servers);
    }

    private static Optional<Duration> findAgeOfFirstMessage(ClusterSnapshot snapshot, Replica replica) {
        Instant stored = replica.firstTime();
        return stored == null
                ? Optional.empty()
                : snapshot.latestServerTime().map(now -> Duration.between(stored, now));
    }
}
