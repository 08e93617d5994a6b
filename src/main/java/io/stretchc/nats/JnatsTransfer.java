package io.stretchc.nats;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Options;
import io.nats.client.Subscription;
import io.nats.client.api.Source;
import io.nats.client.support.NatsRequestCompletableFuture;
import io.nats.client.support.Status;
import io.stretchc.backups.store.Transfer;
import io.stretchc.backups.store.TransferException;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Transfers stream archives over a NATS connection. A chunk of a backup is acknowledged before it is written to disk,
 * because the server waits only 2 to 5 s. Chunks of a restore are pipelined; the server processes them in order.
 */
public record JnatsTransfer(Connection connection, String apiPrefix) implements Transfer {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RESPONDER_TIMEOUT = Duration.ofSeconds(4);
    private static final long RETRY_MILLIS = 20;
    private static final int MAX_CHUNK_BYTES = 128 * 1024;
    private static final int MAX_CHUNKS_IN_FLIGHT = 8;
    /** Servers from 2.9.10 to 2.12.8 keep this many bytes in flight, whatever the request says. */
    private static final int DEFAULT_WINDOW_BYTES = 8 << 20;

    private static final long WINDOW_HEADROOM_BYTES = 4L << 20;
    private static final int STATUS_END_OF_STREAM = 204;
    private static final byte[] EMPTY_PAYLOAD = new byte[0];

    /** Connects, reusing greetings that were already collected for the same addresses. */
    public static JnatsTransfer connect(ConnectionSettings settings, Greetings greetings) throws QueryFault {
        return new JnatsTransfer(
                Connector.connect(settings, greetings, Options.Builder::reportNoResponders), settings.apiPrefix());
    }

    @Override
    public String snapshot(String stream, Scope scope, int chunkBytes, int window, Duration quiet, Sink sink)
            throws TransferException, IOException {
        String inbox = connection.createInbox();
        Subscription subscription = connection.subscribe(inbox);
        try {
            subscription.setPendingLimits(-1, Math.max(window, DEFAULT_WINDOW_BYTES) + WINDOW_HEADROOM_BYTES);
            String request = JsonText.toLine(JsonNodeFactory.instance
                    .objectNode()
                    .put("deliver_subject", inbox)
                    .put("chunk_size", chunkBytes)
                    .put("window_size", window)
                    .put("no_consumers", scope == Scope.MESSAGES_ONLY));
            String response = JetStreamClient.payloadText(
                    request(apiPrefix + ".STREAM.SNAPSHOT." + stream, request, REQUEST_TIMEOUT));
            throwIfError(response);
            while (true) {
                Message message = subscription.nextMessage(quiet);
                if (message == null) {
                    throw TransferException.retryable("no data received for " + quiet.toSeconds() + " s");
                }
                if (message.isStatusMessage() || message.getData().length == 0) {
                    Status status = message.getStatus();
                    if (message.isStatusMessage() && status.getCode() != STATUS_END_OF_STREAM) {
                        String reason = status.getCode() + " " + Messages.sanitize(String.valueOf(status.getMessage()));
                        throw TransferException.retryable("the server aborted the transfer: " + reason);
                    }
                    return response;
                }
                if (message.getReplyTo() != null) {
                    connection.publish(message.getReplyTo(), EMPTY_PAYLOAD);
                }
                sink.accept(message.getData());
            }
        } catch (InterruptedException e) {
            throw interruptedException();
        } catch (IllegalStateException e) {
            throw TransferException.retryable("connection lost");
        } finally {
            if (subscription.isActive()) {
                subscription.unsubscribe();
            }
        }
    }

    @Override
    public String restore(String stream, String request, Duration timeout, Source source)
            throws TransferException, IOException {
        try {
            String response = JetStreamClient.payloadText(
                    request(apiPrefix + ".STREAM.RESTORE." + stream, request, REQUEST_TIMEOUT));
            throwIfError(response);
            String subject = parseDeliverSubject(response);
            long maxPayload = connection.getMaxPayload();
            int chunkBytes = maxPayload <= 0 ? MAX_CHUNK_BYTES : (int) Math.min(MAX_CHUNK_BYTES, maxPayload);
            var inFlight = new ArrayDeque<CompletableFuture<Message>>();
            byte[] next = source.nextChunk(chunkBytes);
            if (next.length > 0) {
                sendFirstChunk(subject, next);
                next = source.nextChunk(chunkBytes);
            }
            while (next.length > 0) {
                inFlight.add(connection.requestWithTimeout(subject, next, REQUEST_TIMEOUT));
                if (inFlight.size() >= MAX_CHUNKS_IN_FLIGHT) {
                    awaitChunkAck(inFlight.remove());
                }
                next = source.nextChunk(chunkBytes);
            }
            while (!inFlight.isEmpty()) {
                awaitChunkAck(inFlight.remove());
            }
            return JetStreamClient.payloadText(request(subject, "", timeout));
        } catch (IllegalStateException e) {
            throw TransferException.retryable("connection lost");
        }
    }

    /**
     * Retries the first chunk until it has a responder. The connected server can deliver the API reply before it learns
     * of the subscription for the chunks (seen on a busy 2.12.15 cluster, where {@code nats stream restore} gives up).
     * The restoring server waits for 5 s.
     */
    private void sendFirstChunk(String subject, byte[] chunk) throws TransferException {
        long end = System.nanoTime() + RESPONDER_TIMEOUT.toNanos();
        while (true) {
            Message response =
                    awaitReplyOrNull(connection.requestWithTimeout(subject, chunk, REQUEST_TIMEOUT), REQUEST_TIMEOUT);
            if (response != null) {
                throwIfError(JetStreamClient.payloadText(response));
                return;
            }
            if (System.nanoTime() > end) {
                throw noRespondersException();
            }
            JetStreamClient.sleep(RETRY_MILLIS, JnatsTransfer::interruptedException);
        }
    }

    /** Awaits the reply to a chunk, which is empty on success and otherwise contains an error. */
    private static void awaitChunkAck(CompletableFuture<Message> reply) throws TransferException {
        String response = JetStreamClient.payloadText(awaitReply(reply, REQUEST_TIMEOUT));
        if (!response.isEmpty()) {
            throwIfError(response);
        }
    }

    private static void throwIfError(String response) throws TransferException {
        Optional<JetStreamApiError> error = JetStreamApiError.parse(response);
        if (error.isPresent()) {
            throw TransferException.of(error.get());
        }
    }

    private static String parseDeliverSubject(String response) throws TransferException {
        String subject =
                JsonText.parseOrMissing(response).path("deliver_subject").asText();
        if (subject.isEmpty()) {
            throw TransferException.permanent("the server's response has no deliver subject");
        }
        return subject;
    }

    private Message request(String subject, String payload, Duration timeout) throws TransferException {
        RequestLog log = RequestLog.start(subject, payload);
        try {
            Message reply = awaitReply(
                    connection.requestWithTimeout(subject, payload.getBytes(StandardCharsets.UTF_8), timeout), timeout);
            log.finish(new ClusterQuery.Reply.Answer(JetStreamClient.payloadText(reply)));
            return reply;
        } catch (TransferException e) {
            log.finish("no reply");
            throw e;
        }
    }

    private static Message awaitReply(CompletableFuture<Message> reply, Duration timeout) throws TransferException {
        Message message = awaitReplyOrNull(reply, timeout);
        if (message == null) {
            throw noRespondersException();
        }
        return message;
    }

    /** Awaits a reply. Returns null if there are no responders. */
    private static @Nullable Message awaitReplyOrNull(CompletableFuture<Message> reply, Duration timeout)
            throws TransferException {
        try {
            Message message = reply.get(timeout.toMillis() + 1000, TimeUnit.MILLISECONDS);
            return message.isStatusMessage() ? null : message;
        } catch (InterruptedException e) {
            throw interruptedException();
        } catch (ExecutionException e) {
            return null;
        } catch (CancellationException | TimeoutException e) {
            boolean isClosing = reply instanceof NatsRequestCompletableFuture request && request.wasCancelledClosing();
            throw TransferException.retryable(
                    isClosing ? "connection lost" : "no response within " + timeout.toSeconds() + " s");
        }
    }

    private static TransferException noRespondersException() {
        return TransferException.retryable("no responders for the transfer");
    }

    private static TransferException interruptedException() {
        return Threads.restoreInterrupt(TransferException.permanent("interrupted"));
    }

    @Override
    public void close() {
        Connector.close(connection);
    }
}
