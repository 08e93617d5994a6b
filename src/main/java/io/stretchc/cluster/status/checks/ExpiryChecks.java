package io.stretchc.cluster.status.checks;

import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.language.topology.ServerName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Finds replicas that keep messages beyond {@code max_age}, as a new one can (2.9.25, 2.10.27, 2.11.17). */
final class ExpiryChecks {
    /** Covers the clocks of the servers, and the time that a snapshot takes. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    private ExpiryChecks() {}

    /** A message with its own TTL may outlast {@code max_age}, so such streams are not checked. */
    static void checkOverdueMessages(CheckContext context, StreamState stream, FindingCollector findings) {
        ParsedStreamConfig config = stream.config().parsed();
        Instant now = context.snapshot().latestServerTime().orElse(null);
        if (now == null || config.maxAge().isZero() || config.allowsMessageTtl()) {
            return;
        }
        Instant limit = now.minus(config.maxAge()).minus(TOLERANCE);
        List<ServerName> servers = stream.live().replicas().stream()
                .filter(replica -> isOverdue(replica, limit))
                .map(Replica::server)
                .toList();
        if (!servers.isEmpty()) {
            String text = FindingCollector.text("""
                    Clients can read messages that are older than `max_age`: %s still [has|have] some. A new replica
                    keeps them for up to another `max_age`.""", servers);
            findings.addStreamProblem(
                    null, ProblemKind.MESSAGES_OVERDUE, stream.account(), stream.name(), servers, text);
        }
    }

    private static boolean isOverdue(Replica replica, Instant limit) {
        Instant stored = replica.firstTime();
        return stored != null && stored.isBefore(limit);
    }
}
