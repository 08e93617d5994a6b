package io.stretchc.nats;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.nats.client.api.Source;
import io.nats.client.support.Status;
import io.stretchc.backups.store.Transfer;
import io.stretchc.backups.store.TransferException;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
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
    private static final Duration ANSWER = Duration.ofSeconds(30);
    private static final Duration LISTENING = Duration.ofSeconds(4);
    private static final long LOOK_MILLIS = 20;
    private static final int LARGEST_PIECE = 128 * 1024;
    private static final int AHEAD = 8;
    /** Servers from 2.9.10 to 2.12.8 keep this many bytes in flight, whatever the request says. */
    private static final int USUAL_WINDOW = 8 << 20;

    private static final long SLACK = 4L << 20;
    private static final int DONE = 204;
    private static final byte[] NOTHING = new byte[0];

    /** Connects, reusing greetings that were already collected for the same addresses. */
    public static JnatsTransfer connect(Login login, Greetings greetings) throws QueryFault {
        return new JnatsTransfer(Connector.connect(login, greetings, more -> more), login.apiPrefix());
    }

    @Override
    public String snapshot(String stream, Scope scope, int chunk, int window, Duration quiet, Sink sink)
            throws TransferException, IOException {
        String inbox = connection.createInbox();
        Subscription pieces = connection.subscribe(inbox);
        try {
            pieces.setPendingLimits(-1, Math.max(window, USUAL_WINDOW) + SLACK);
            String request = JsonText.line(JsonNodeFactory.instance
                    .objectNode()
                    .put("deliver_subject", inbox)
                    .put("chunk_size", chunk)
                    .put("window_size", window)
                    .put("no_consumers", scope == Scope.MESSAGES_ONLY));
            String answer = JetStreams.text(ask(apiPrefix + ".STREAM.SNAPSHOT." + stream, request, ANSWER));
            refused(answer);
            while (true) {
                Message piece = pieces.nextMessage(quiet);
                if (piece == null) {
                    throw TransferException.retryable("no data came for " + quiet.toSeconds() + " s");
                }
                if (piece.isStatusMessage() || piece.getData().length == 0) {
                    Status status = piece.getStatus();
                    if (piece.isStatusMessage() && status.getCode() != DONE) {
                        String why = status.getCode() + " " + Messages.plain(String.valueOf(status.getMessage()));
                        throw TransferException.retryable("the server ended the transfer: " + why);
                    }
                    return answer;
                }
                if (piece.getReplyTo() != null) {
                    connection.publish(piece.getReplyTo(), NOTHING);
                }
                sink.more(piece.getData());
            }
        } catch (InterruptedException e) {
            throw interrupted();
        } catch (IllegalStateException e) {
            throw TransferException.retryable("the connection broke");
        } finally {
            if (pieces.isActive()) {
                pieces.unsubscribe();
            }
        }
    }

    @Override
    public String restore(String stream, String request, Duration patience, Source source)
            throws TransferException, IOException {
        try {
            String answer = JetStreams.text(ask(apiPrefix + ".STREAM.RESTORE." + stream, request, ANSWER));
            refused(answer);
            String subject = subject(answer);
            long most = connection.getMaxPayload();
            int piece = most <= 0 ? LARGEST_PIECE : (int) Math.min(LARGEST_PIECE, most);
            var sent = new ArrayDeque<CompletableFuture<Message>>();
            byte[] next = source.more(piece);
            if (next.length > 0) {
                first(subject, next);
                next = source.more(piece);
            }
            while (next.length > 0) {
                sent.add(connection.requestWithTimeout(subject, next, ANSWER));
                if (sent.size() >= AHEAD) {
                    taken(sent.remove());
                }
                next = source.more(piece);
            }
            while (!sent.isEmpty()) {
                taken(sent.remove());
            }
            return JetStreams.text(ask(subject, "", patience));
        } catch (IllegalStateException e) {
            throw TransferException.retryable("the connection broke");
        }
    }

    /**
     * Retries the first chunk until it has a responder. The connected server can deliver the API reply before it learns
     * of the subscription for the chunks (seen on a busy 2.12.15 cluster, where {@code nats stream restore} gives up).
     * The restoring server waits for 5 s.
     */
    private void first(String subject, byte[] piece) throws TransferException {
        long end = System.nanoTime() + LISTENING.toNanos();
        while (true) {
            Message answer = answer(connection.requestWithTimeout(subject, piece, ANSWER), ANSWER);
            if (answer != null) {
                refused(JetStreams.text(answer));
                return;
            }
            if (System.nanoTime() > end) {
                throw nobody();
            }
            JetStreams.pause(LOOK_MILLIS, JnatsTransfer::interrupted);
        }
    }

    /** Awaits the reply to a chunk, which is empty on success and otherwise contains an error. */
    private static void taken(CompletableFuture<Message> piece) throws TransferException {
        String answer = JetStreams.text(await(piece, ANSWER));
        if (!answer.isEmpty()) {
            refused(answer);
        }
    }

    private static void refused(String response) throws TransferException {
        Optional<JetStreamApiError> error = JetStreamApiError.parse(response);
        if (error.isPresent()) {
            throw TransferException.of(error.get());
        }
    }

    private static String subject(String answer) throws TransferException {
        String subject = JsonText.tree(answer).path("deliver_subject").asText();
        if (subject.isEmpty()) {
            throw TransferException.permanent("the server did not say where to send the archive");
        }
        return subject;
    }

    private Message ask(String subject, String payload, Duration patience) throws TransferException {
        RequestLog log = RequestLog.start(subject, payload);
        try {
            Message reply = await(
                    connection.requestWithTimeout(subject, payload.getBytes(StandardCharsets.UTF_8), patience),
                    patience);
            log.finish(new ClusterQuery.Reply.Answer(JetStreams.text(reply)));
            return reply;
        } catch (TransferException e) {
            log.finish("no reply");
            throw e;
        }
    }

    private static Message await(CompletableFuture<Message> reply, Duration patience) throws TransferException {
        Message message = answer(reply, patience);
        if (message == null) {
            throw nobody();
        }
        return message;
    }

    /**
     * Awaits a reply. Returns null if there are no responders, which the library signals by cancelling the request well
     * before its timeout.
     */
    private static @Nullable Message answer(CompletableFuture<Message> reply, Duration patience)
            throws TransferException {
        long begun = System.nanoTime();
        try {
            Message message = reply.get(patience.toMillis() + 1000, TimeUnit.MILLISECONDS);
            return message.isStatusMessage() ? null : message;
        } catch (InterruptedException e) {
            throw interrupted();
        } catch (CancellationException | ExecutionException | TimeoutException e) {
            if (e instanceof CancellationException && System.nanoTime() - begun < patience.toNanos() / 2) {
                return null;
            }
            throw TransferException.retryable("no answer within " + patience.toSeconds() + " s");
        }
    }

    private static TransferException nobody() {
        return TransferException.retryable("no server listens for the archive any more");
    }

    private static TransferException interrupted() {
        return Threads.interrupted(TransferException.permanent("it was interrupted"));
    }

    @Override
    public void close() {
        Connector.close(connection);
    }
}
