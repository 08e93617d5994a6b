package io.stretchc.cluster.observe.probe;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.JetStreamList;
import io.stretchc.cluster.observe.JetStreamList.ListingException;
import io.stretchc.cluster.observe.QueryFault;
import java.time.Duration;
import java.util.Optional;

/**
 * Asks about a stream that the meta leader lists although no server reports a replica. A lost stream looks like that,
 * but so does one that is being created or deleted, for more than a second on a busy disk (2.12.15). The replies to
 * {@code STREAM.INFO} tell them apart:
 *
 * <ul>
 *   <li>The meta leader reports a stream whose peers are all offline.
 *   <li>A peer that has the stream but does not serve it gives the reason, as after a downgrade (2.12.15).
 *   <li>While its peers create or delete a stream, nobody replies, or one of them does not find it.
 * </ul>
 *
 * @param patience how long a stream may take to respond or to disappear
 */
record ListedStreamProbe(ClusterQuery account, Duration patience) {
    /** Longer than the half second by which nats-server delays the reply about an offline stream. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

    /** Waits while the stream may be being created or deleted, and returns why its peers refuse to serve it, if they do. */
    Optional<String> awaitSettled(String stream) throws QueryFault, ListingException {
        Duration waited = Duration.ZERO;
        while (waited.compareTo(patience) < 0) {
            Reply reply = account.ask("$JS.API.STREAM.INFO." + stream, "", REQUEST_TIMEOUT);
            if (reply instanceof Reply.TimedOut) {
                waited = waited.plus(REQUEST_TIMEOUT);
            } else if (reply.hasError(ErrorCode.STREAM_NOT_FOUND) && isListed(stream)) {
                account.pause(RETRY_PAUSE);
                waited = waited.plus(RETRY_PAUSE);
            } else {
                return reply.error()
                        .filter(error -> error.is(ErrorCode.STREAM_OFFLINE))
                        .map(JetStreamApiError::description);
            }
        }
        return Optional.empty();
    }

    private boolean isListed(String stream) throws QueryFault, ListingException {
        return JetStreamList.readNames(account, "STREAM.NAMES", "streams", patience)
                .contains(stream);
    }
}
