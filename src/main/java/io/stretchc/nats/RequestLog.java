package io.stretchc.nats;

import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.platform.text.Messages;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one NATS request when it completes: its subject, sizes, duration and error code. Payloads and error descriptions
 * are never logged, because stream configurations can contain secrets.
 */
record RequestLog(String subject, int requestBytes, long startNanos) {
    private static final Logger LOG = LoggerFactory.getLogger(RequestLog.class);

    /** Error replies are short, so larger ones are not parsed for the log. */
    private static final int MAX_ERROR_REPLY_BYTES = 16 * 1024;

    static RequestLog start(String subject, String payload) {
        return new RequestLog(subject, sizeOf(payload), System.nanoTime());
    }

    void finish(Reply reply) {
        if (LOG.isDebugEnabled()) {
            finish(describe(reply));
        }
    }

    void finish(List<String> replies) {
        if (LOG.isDebugEnabled()) {
            finish(replies.size() + " replies, "
                    + replies.stream().mapToLong(RequestLog::sizeOf).sum() + " bytes");
        }
    }

    void finish(String outcome) {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        LOG.debug("Request {} ({} bytes) took {} ms: {}", Messages.sanitize(subject), requestBytes, millis, outcome);
    }

    static String describe(Reply reply) {
        if (reply instanceof Reply.Answer answer) {
            int bytes = sizeOf(answer.text());
            Optional<JetStreamApiError> error =
                    bytes > MAX_ERROR_REPLY_BYTES ? Optional.empty() : JetStreamApiError.from(reply.tree());
            return bytes + " bytes"
                    + error.map(e -> ", error " + e.status() + "/" + e.errorCode())
                            .orElse("");
        }
        if (reply instanceof Reply.NobodyThere) {
            return "no responders";
        }
        if (reply instanceof Reply.Denied) {
            return "not permitted";
        }
        return reply instanceof Reply.TimedOut ? "timed out" : "connection lost";
    }

    private static int sizeOf(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
