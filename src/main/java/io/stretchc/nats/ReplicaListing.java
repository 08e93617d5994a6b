package io.stretchc.nats;

import io.nats.client.JetStreamApiException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds out under which sequences each replica of a stream has messages. Only the leader lists its deleted sequences, and a
 * direct get goes to a random replica, which its response does not name. A consumer with one replica is placed on a random
 * peer too, but names it and delivers what it has stored. So consumers are created until each peer has had one.
 */
public record ReplicaListing(JetStreamClient account, MessageReader leader, StreamState stream) {
    private static final int ATTEMPTS_PER_PEER = 15;

    /** The statuses of a consumer that has vanished, of too many requests, and of an election. */
    private static final Set<Integer> TRANSIENT_STATUSES = Set.of(404, 429, 503);

    /** Returns whether a stream has a temporary consumer such as that of a listing. */
    public static boolean hasConsumerIn(StreamState stream) {
        return stream.consumers().stream()
                .anyMatch(consumer -> consumer.name().startsWith(MessageScan.CONSUMER_PREFIX));
    }

    /**
     * Lists the messages up to a sequence on each of these servers, and waits for one that has yet to store it.
     *
     * @return empty if the server rejects that, for lack of a permission or because of a limit, or places no
     *     consumer on one of them. It prefers peers that are current in the meta group (2.14.11, 2.15.4)
     */
    public Optional<Map<ServerName, SequenceSet>> read(List<ServerName> servers, long lastSequence) throws QueryFault {
        long start = System.nanoTime();
        try {
            return Optional.of(readEach(servers, lastSequence)).filter(listed -> listed.size() == servers.size());
        } catch (IOException | JetStreamApiException | IllegalStateException | IllegalArgumentException e) {
            boolean isRejected =
                    e instanceof JetStreamApiException error && !TRANSIENT_STATUSES.contains(error.getErrorCode());
            if (isRejected || wasDeniedSince(start)) {
                return Optional.empty();
            }
            throw QueryFault.lost(
                    Messages.format("a replica of `%s` was not listed: %s", stream.name(), e.getMessage()));
        }
    }

    private boolean wasDeniedSince(long nanos) {
        return account.connection().getOptions().getErrorListener() instanceof ConnectionErrorListener errors
                && errors.hasDeniedAny(nanos);
    }

    private Map<ServerName, SequenceSet> readEach(List<ServerName> servers, long lastSequence)
            throws IOException, JetStreamApiException, QueryFault {
        var listed = new TreeMap<ServerName, SequenceSet>();
        int maxAttempts = ATTEMPTS_PER_PEER * stream.members().size();
        for (int attempt = 0; attempt < maxAttempts && listed.size() < servers.size(); attempt++) {
            var scan = new MessageScan(account, leader, 1, lastSequence, GapProbe.PARALLEL_STREAMS);
            try {
                Optional<ServerName> server = servers.stream()
                        .filter(name -> scan.isServedBy(name) && !listed.containsKey(name))
                        .findFirst();
                if (server.isPresent()) {
                    listed.put(server.get(), readAll(scan, server.get(), lastSequence));
                }
            } finally {
                scan.closeAndAwaitDeletion();
            }
        }
        return listed;
    }

    /** A replica that has reached the last sequence can lack the messages before it, so nothing more is awaited from it. */
    private SequenceSet readAll(MessageScan scan, ServerName server, long lastSequence) throws IOException, QueryFault {
        boolean hasReachedEnd = stream.replicaOn(server).orElseThrow().lastSequence() >= lastSequence;
        var sequences = new SequenceSet.Builder();
        while (scan.hasPending() || !hasReachedEnd) {
            Optional<MessageScan.Entry> message = scan.next();
            if (message.isEmpty()) {
                break;
            }
            sequences.add(message.get().sequence());
        }
        return sequences.build();
    }
}
