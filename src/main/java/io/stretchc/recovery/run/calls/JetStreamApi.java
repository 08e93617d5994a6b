package io.stretchc.recovery.run.calls;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Cluster;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to the JetStream API, and converts their errors into {@link Call.Reply call replies}. {@link
 * JetStreamApiError#isRetryable} decides which errors are worth another attempt.
 *
 * <p>A request without a response is retryable too. Up to 2.11 a stream update may get no response at all, and is still
 * applied once the new Raft group has elected a leader.
 */
public record JetStreamApi(Cluster cluster) {
    /** Stands for the system account, whatever its name. */
    public static final String SYSTEM_ACCOUNT = "";

    public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);

    private static final Logger LOG = LoggerFactory.getLogger(JetStreamApi.class);
    private static final int MAX_ERROR_LENGTH = 300;

    /** The response to a request, or the lack of one within the timeout. */
    public record Response(ClusterQuery.Reply reply, Duration timeout) {

        /** Returns the error of the response; a missing response is the error 503/0. */
        Optional<JetStreamApiError> error() {
            if (reply instanceof ClusterQuery.Reply.Answer) {
                return reply.error();
            }
            String description =
                    isUnanswered() ? "no response within " + timeout.toSeconds() + " s" : "no responders available";
            return Optional.of(JetStreamApiError.unavailable(description));
        }

        public boolean isSuccess() {
            return error().isEmpty();
        }

        public boolean hasError(ErrorCode code) {
            return reply.hasError(code);
        }

        /** Returns whether a server may have received the request, and may have processed it, without responding. */
        boolean isUnanswered() {
            return reply instanceof ClusterQuery.Reply.TimedOut || reply instanceof ClusterQuery.Reply.Lost;
        }

        public Call.Reply toReply() {
            return error().map(JetStreamApi::toReply).orElseGet(() -> Call.Reply.success("success"));
        }

        /** Returns a successful reply that quotes the error, for an error that the caller tolerates. */
        public Call.Reply toToleratedReply() {
            return Call.Reply.success(describe(error().orElseThrow()));
        }
    }

    public Response request(String account, String subject, String payload) throws QueryFault {
        return request(account, subject, payload, REQUEST_TIMEOUT);
    }

    public Response request(String account, String subject, String payload, Duration timeout) throws QueryFault {
        return request(connectionTo(account), subject, payload, timeout);
    }

    static Response request(ClusterQuery connection, String subject, String payload, Duration timeout)
            throws QueryFault {
        var response = new Response(connection.ask(subject, payload, timeout), timeout);
        LOG.debug(
                "{}: {}",
                subject,
                response.error()
                        .map(error -> error.status() + "/" + error.errorCode())
                        .orElse("success"));
        return response;
    }

    ClusterQuery connectionTo(String account) throws QueryFault {
        if (account.equals(SYSTEM_ACCOUNT)) {
            return cluster.system();
        }
        return cluster.account(account)
                .orElseThrow(() -> QueryFault.login("No credentials for account " + Messages.quote(account) + "."));
    }

    static Call.Reply toReply(JetStreamApiError error) {
        return error.isRetryable()
                ? Call.Reply.transientFailure(describe(error))
                : Call.Reply.permanentFailure(describe(error));
    }

    /** Formats an error for the operator and the journal, cutting off a long description. */
    static String describe(JetStreamApiError error) {
        String text = error.text();
        return Messages.sanitizeSentence(
                text.length() > MAX_ERROR_LENGTH ? text.substring(0, MAX_ERROR_LENGTH) + "..." : text);
    }
}
