package io.stretchc.nats;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.JetStreamSubscription;
import io.nats.client.KeyValue;
import io.nats.client.KeyValueOptions;
import io.nats.client.Message;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.PurgeOptions;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.StreamInfo;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The JetStream API of one account, with retries, because a cluster does not respond during elections. */
public record JetStreamClient(Connection connection, String apiPrefix) {
    private static final Logger LOG = LoggerFactory.getLogger(JetStreamClient.class);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);
    private static final long RETRY_PAUSE_MILLIS = 300;
    private static final int FIRST_SERVER_ERROR_STATUS = 500;

    /** Returns the name of the connected cluster; empty for a standalone server. */
    public String clusterName() {
        String name = connection.getServerInfo().getCluster();
        return name == null ? "" : name;
    }

    /** Returns the payload of a message as UTF-8. */
    public static String payloadText(Message message) {
        return new String(message.getData(), StandardCharsets.UTF_8);
    }

    /** Returns the subject of an API request, such as {@code STREAM.INFO.ORDERS}, with the account's prefix. */
    public String apiSubject(String endpoint) {
        return apiPrefix + "." + endpoint;
    }

    public JetStreamManagement management() throws IOException {
        return connection.jetStreamManagement(options());
    }

    /** Subscribes to an existing pull consumer. */
    public JetStreamSubscription subscribe(String stream, String consumer) throws IOException, JetStreamApiException {
        return connection.jetStream(options()).subscribe(null, PullSubscribeOptions.fastBind(stream, consumer));
    }

    /** Opens an existing key-value bucket. */
    public KeyValue keyValue(String bucket) throws IOException {
        return connection.keyValue(bucket, KeyValueOptions.builder(options()).build());
    }

    JetStreamOptions options() {
        var options = JetStreamOptions.builder().requestTimeout(REQUEST_TIMEOUT);
        return (apiPrefix.equals(ConnectionSettings.DEFAULT_API_PREFIX) ? options : options.prefix(apiPrefix)).build();
    }

    /** Publishes a message to a stream, and waits for the acknowledgement. */
    public void publish(String subject, String payload) throws IOException, JetStreamApiException {
        connection.jetStream(options()).publish(subject, payload.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Sends an API request as it is. The types of the client library would drop the fields that they do not know.
     *
     * @param description the subject of error messages
     */
    void request(String endpoint, JsonNode body, String description) throws IOException {
        byte[] payload = JsonText.toLine(body).getBytes(StandardCharsets.UTF_8);
        awaitSuccess(
                connection.requestWithTimeout(apiSubject(endpoint), payload, REQUEST_TIMEOUT),
                REQUEST_TIMEOUT,
                description);
    }

    /** Returns the response to a request, or the acknowledgement of a message, unless it is an error. */
    @CanIgnoreReturnValue
    static JsonNode awaitSuccess(Future<Message> response, Duration timeout, String description) throws IOException {
        String reply = awaitReply(response, timeout, description);
        Optional<JetStreamApiError> error = JetStreamApiError.parse(reply);
        if (error.isPresent()) {
            throw new IOException(description + " was rejected: " + error.get().text());
        }
        return JsonText.parseOrMissing(reply);
    }

    /** Returns the response to a request, which may be an error. */
    @CanIgnoreReturnValue
    static String awaitReply(Future<Message> response, Duration timeout, String description) throws IOException {
        try {
            return payloadText(response.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            throw new IOException(description + " was not acknowledged", e);
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(new InterruptedIOException("interrupted"));
        }
    }

    /** Returns the ack floor of a consumer; empty if its leader does not respond. */
    public OptionalLong ackFloor(String stream, String consumer) {
        try {
            ConsumerInfo info = management().getConsumerInfo(stream, consumer);
            return OptionalLong.of(info.getAckFloor().getStreamSequence());
        } catch (IOException | JetStreamApiException | IllegalStateException e) {
            return OptionalLong.empty();
        }
    }

    /** Removes the messages before a sequence. */
    public void purgeBefore(String stream, long sequence) throws QueryFault {
        if (sequence <= 1) {
            return; // Without a sequence, the request would remove all messages.
        }
        PurgeOptions before = PurgeOptions.builder().sequence(sequence).build();
        retry(
                "Stream " + Messages.quote(stream),
                Duration.ZERO,
                () -> management().purgeStream(stream, before));
    }

    /** Removes the messages of a subject. */
    public void purgeSubject(String stream, String subject) throws QueryFault {
        retry(
                "Stream " + Messages.quote(stream),
                Duration.ZERO,
                () -> management().purgeStream(stream, PurgeOptions.subject(subject)));
    }

    /** Requests the state of a stream; empty if it does not exist. */
    public Optional<StreamInfo> findStream(String name, Duration timeout) throws QueryFault {
        return retry("Stream " + Messages.quote(name), timeout, () -> {
            try {
                return Optional.of(management().getStreamInfo(name));
            } catch (JetStreamApiException e) {
                if (e.getApiErrorCode() == ErrorCode.STREAM_NOT_FOUND.number()) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    /** A call to the client library. */
    public interface Request<T> {
        T execute() throws IOException, JetStreamApiException;
    }

    /**
     * Repeats a request until it succeeds or the timeout expires. Client errors (4xx) and a missing JetStream fail at
     * once.
     *
     * @param subject the subject of error messages
     */
    public <T> T retry(String subject, Duration timeout, Request<T> request) throws QueryFault {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            String reason;
            try {
                return request.execute();
            } catch (JetStreamApiException e) {
                LOG.debug("{}: error {}/{}", subject, e.getErrorCode(), e.getApiErrorCode());
                reason = Messages.sanitize(String.valueOf(e.getErrorDescription()));
                if (e.getErrorCode() < FIRST_SERVER_ERROR_STATUS
                        || e.getApiErrorCode() == ErrorCode.NOT_ENABLED_FOR_ACCOUNT.number()) {
                    throw QueryFault.lost(
                            subject + " was rejected by the cluster: " + reason + " (" + e.getApiErrorCode() + ").");
                }
            } catch (IOException | IllegalStateException e) {
                LOG.debug("{}: no reply", subject);
                reason = "no response";
            }
            if (System.nanoTime() > deadline) {
                throw QueryFault.lost(subject + " is not available: " + reason + ".");
            }
            sleep(RETRY_PAUSE_MILLIS, () -> QueryFault.lost("Interrupted while querying the cluster."));
        }
    }

    /** Sleeps, and throws the supplied exception if interrupted. */
    static <E extends Exception> void sleep(long millis, Supplier<E> interrupted) throws E {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(interrupted.get());
        }
    }
}
