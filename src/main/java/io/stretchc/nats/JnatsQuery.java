package io.stretchc.nats;

import io.nats.client.Connection;
import io.nats.client.ConnectionListener;
import io.nats.client.Dispatcher;
import io.nats.client.Message;
import io.nats.client.MessageHandler;
import io.nats.client.Options;
import io.nats.client.Subscription;
import io.nats.client.api.ServerInfo;
import io.nats.client.impl.Headers;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Doorkeeper;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.deletions.ConsumerDeletions;
import io.stretchc.cluster.observe.deletions.RequestedConsumerDeletions;
import io.stretchc.platform.system.Threads;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Implements {@link ClusterQuery} on a NATS connection. */
public record JnatsQuery(Connection connection, ConnectionMonitor monitor, String apiPrefix, Greetings greetings)
        implements ClusterQuery {
    /** The prefix of the monitoring endpoints. Their replies can be large, and the requests are safe to repeat. */
    private static final String MONITORING_PREFIX = "$SYS.REQ.SERVER.";

    /** All versions compress monitoring replies on request; a list of streams shrinks to a tenth (2.9 to 2.15). */
    private static final Headers GZIP_HEADERS = new Headers().put("Accept-Encoding", "gzip");

    private static final long POLL_NANOS = Duration.ofMillis(100).toNanos();
    /** Effectively disables the library's fixed request timeout, because ours restarts while a large reply arrives. */
    private static final Duration LIBRARY_TIMEOUT = Duration.ofHours(1);

    public static JnatsQuery connect(ConnectionSettings settings) throws QueryFault {
        return connect(settings, Greetings.collect(settings));
    }

    /** Connects, reusing greetings that were already collected for the same addresses. */
    public static JnatsQuery connect(ConnectionSettings settings, Greetings greetings) throws QueryFault {
        return connect(settings, greetings, UnaryOperator.identity());
    }

    /** Connects so that the connection's subscriptions do not receive its own messages. */
    static JnatsQuery connectWithoutEcho(ConnectionSettings settings, Greetings greetings) throws QueryFault {
        return connect(settings, greetings, Options.Builder::noEcho);
    }

    private static JnatsQuery connect(
            ConnectionSettings settings, Greetings greetings, UnaryOperator<Options.Builder> customizer)
            throws QueryFault {
        var monitor = new ConnectionMonitor();
        Connection connection = Connector.connect(
                settings,
                greetings,
                o -> customizer
                        .apply(o)
                        .pingInterval(ConnectionMonitor.PING_INTERVAL)
                        .maxPingsOut(0)
                        .reportNoResponders()
                        .statisticsCollector(monitor));
        monitor.start(connection);
        return new JnatsQuery(connection, monitor, settings.apiPrefix(), greetings);
    }

    /**
     * Connects to the system account. If the credentials are rejected, the message says where they came from and how to
     * pass others.
     */
    public static JnatsQuery connectToSystemAccount(ClusterConnectionSettings clusterSettings, Greetings greetings)
            throws QueryFault {
        try {
            return connect(clusterSettings.system(), greetings);
        } catch (QueryFault e) {
            if (e.reason() != QueryFault.Reason.LOGIN) {
                throw e;
            }
            String remedy = clusterSettings.system().credentials() instanceof Credentials.None
                    ? "Pass credentials for the system account with"
                    : "The credentials come from " + clusterSettings.origin() + ". Check them, or pass others with";
            throw new QueryFault(
                    e.reason(),
                    e.getMessage() + "\n\n" + remedy + " --context, --creds, --nkey, or --user and --password-env.");
        }
    }

    /** Returns the servers that sent a greeting, whether or not they belong to one cluster. */
    @Override
    public List<Doorkeeper> doorkeepers() {
        return greetings.awaitRetransmitted().stream()
                .flatMap(g -> g.server().stream())
                .toList();
    }

    @Override
    public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) throws QueryFault {
        return askAll(subject, payload, quiet, deadline, answer -> false);
    }

    @Override
    public List<String> askAll(
            String subject, String payload, Duration quiet, Duration deadline, Predicate<String> isLastReply)
            throws QueryFault {
        int reconnects = monitor.reconnects();
        List<String> answers = collectReplies(subject, payload, quiet, deadline, isLastReply);
        boolean lost = answers.isEmpty() && monitor.reconnects() != reconnects; // the connection was replaced meanwhile
        return lost && subject.startsWith(MONITORING_PREFIX)
                ? collectReplies(subject, payload, quiet, deadline, isLastReply)
                : answers;
    }

    private List<String> collectReplies(
            String subject, String payload, Duration quiet, Duration deadline, Predicate<String> isLastReply)
            throws QueryFault {
        RequestLog log = RequestLog.start(withApiPrefix(subject), payload);
        long start = System.nanoTime();
        long end = start + deadline.toNanos();
        return translateFailures(() -> {
            String inbox = connection.createInbox();
            Subscription replies = connection.subscribe(inbox);
            var texts = new ArrayList<String>();
            try {
                connection.publish(
                        withApiPrefix(subject), inbox, headersFor(subject), payload.getBytes(StandardCharsets.UTF_8));
                Message message = replies.nextMessage(deadline);
                while (message != null
                        && !message.isStatusMessage()) { // a status message means that there are no responders
                    String answer = decodePayload(message);
                    texts.add(answer);
                    long now = System.nanoTime();
                    long remainingNanos = Math.min(Math.max(quiet.toNanos(), now - start), end - now);
                    message = remainingNanos <= 0 || isLastReply.test(answer)
                            ? null
                            : replies.nextMessage(Duration.ofNanos(remainingNanos));
                }
                log.finish(texts);
                return texts;
            } finally {
                if (replies.isActive()) {
                    replies.unsubscribe();
                }
            }
        });
    }

    /** An operation on the connection. */
    private interface Operation<T> {
        T run() throws InterruptedException, IOException;
    }

    private static <T> T translateFailures(Operation<T> operation) throws QueryFault {
        try {
            return operation.run();
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(QueryFault.lost("Interrupted while querying the cluster."));
        } catch (IllegalStateException | IOException e) {
            throw QueryFault.lost("The connection to the cluster was lost.");
        }
    }

    @Override
    public Reply ask(String subject, String payload, Duration deadline) throws QueryFault {
        return ask(subject, payload, deadline, () -> false);
    }

    @Override
    public Reply ask(String subject, String payload, Duration deadline, BooleanSupplier isFutile) throws QueryFault {
        RequestLog log = RequestLog.start(withApiPrefix(subject), payload);
        try {
            Reply reply = request(subject, payload, deadline, isFutile);
            log.finish(reply);
            return reply;
        } catch (QueryFault e) {
            log.finish("connection closed or interrupted");
            throw e;
        }
    }

    private Reply request(String subject, String payload, Duration deadline, BooleanSupplier isFutile)
            throws QueryFault {
        int reconnects = monitor.reconnects();
        long start = System.nanoTime();
        return translateFailures(() -> {
            CompletableFuture<Message> answer = connection.requestWithTimeout(
                    withApiPrefix(subject),
                    headersFor(subject),
                    payload.getBytes(StandardCharsets.UTF_8),
                    LIBRARY_TIMEOUT);
            while (true) {
                long remainingNanos = expiryOf(subject, start, deadline) - System.nanoTime();
                try {
                    Message message = answer.get(Math.min(remainingNanos, POLL_NANOS), TimeUnit.NANOSECONDS);
                    monitor.recordReplyToRequestSentAt(start);
                    return message.isStatusMessage()
                            ? new Reply.NobodyThere()
                            : new Reply.Answer(decodePayload(message));
                } catch (ExecutionException e) {
                    return new Reply.NobodyThere(); // the only failure that the library reports this way
                } catch (CancellationException e) {
                    throw new IOException("closing", e);
                } catch (TimeoutException e) {
                    if (connection.getStatus() == Connection.Status.CLOSED) {
                        throw new IOException("closed", e);
                    }
                    if (isDenied(subject, start)) {
                        answer.cancel(false);
                        return new Reply.Denied();
                    }
                    boolean lost = subject.startsWith(MONITORING_PREFIX) && monitor.reconnects() != reconnects;
                    if (lost || remainingNanos <= 0 || isFutile.getAsBoolean()) {
                        answer.cancel(false);
                        return lost ? new Reply.Lost() : new Reply.TimedOut();
                    }
                }
            }
        });
    }

    /** A server drops a request without permission, and reports that only as an error of the connection. */
    private boolean isDenied(String subject, long start) {
        return subject.startsWith(MONITORING_PREFIX)
                && connection.getOptions().getErrorListener() instanceof ConnectionErrorListener errors
                && errors.hasDenied(subject, start);
    }

    /**
     * The timeout restarts while any large reply makes progress, because this one may be queued behind it. That ends
     * once a later request has overtaken it; otherwise, polling a large cluster would keep a dropped request waiting for
     * ever. Monitoring replies are exempt, since they are large enough to queue on the routes between servers too.
     */
    private long expiryOf(String subject, long start, Duration timeout) {
        long expiry = start + timeout.toNanos();
        boolean mayBeQueued = subject.startsWith(MONITORING_PREFIX) || !monitor.hasReceivedAllQueuedBy(expiry);
        return mayBeQueued ? Math.max(expiry, monitor.lastProgressAt() + timeout.toNanos()) : expiry;
    }

    @Override
    public Ongoing keepAsking(String subject, Duration interval, Consumer<String> answers) throws QueryFault {
        String inbox = connection.createInbox();
        Ongoing subscription = subscribe(inbox, m -> {
            if (!m.isStatusMessage()) {
                answers.accept(decodePayload(m));
            }
        });
        ScheduledExecutorService timer = Threads.scheduledPool("keep asking", 1);
        // Publishing on a closed connection throws, which ends the schedule.
        Runnable ask = () -> connection.publish(withApiPrefix(subject), inbox, new byte[0]);
        Future<?> schedule = timer.scheduleWithFixedDelay(ask, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
        return () -> {
            schedule.cancel(true);
            timer.shutdownNow();
            subscription.close();
        };
    }

    @Override
    public Ongoing answer(String subject, String text) throws QueryFault {
        return subscribe(subject, m -> {
            if (m.getReplyTo() != null) {
                connection.publish(m.getReplyTo(), text.getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    /** Follows the deletions of consumers in this connection's account, until the connection is closed. */
    public void watch(ConsumerDeletions deletions) throws QueryFault {
        watch(
                ConsumerDeletions.SUBJECTS,
                message -> deletions.accept(message.getSubject(), payloadOf(message)),
                deletions::recordInterruption);
    }

    /** Follows the requests that delete consumers in any account. This connection must belong to the system account. */
    public void watch(RequestedConsumerDeletions deletions) throws QueryFault {
        watch(
                ConsumerDeletions.REQUEST_SUBJECTS,
                message -> deletions.accept(message.getSubject(), RemovalWatch.clientOf(message), payloadOf(message)),
                deletions::recordInterruption);
    }

    private void watch(List<String> subjects, MessageHandler handler, Runnable onInterruption) throws QueryFault {
        connection.addConnectionListener((source, event) -> {
            if (event == ConnectionListener.Events.DISCONNECTED || event == ConnectionListener.Events.CLOSED) {
                onInterruption.run();
            }
        });
        translateFailures(() -> {
            Dispatcher dispatcher = connection.createDispatcher(handler);
            subjects.forEach(dispatcher::subscribe);
            return dispatcher;
        });
    }

    private static String payloadOf(Message message) {
        return message.getData() == null ? "" : new String(message.getData(), StandardCharsets.UTF_8);
    }

    private Ongoing subscribe(String subject, MessageHandler handler) throws QueryFault {
        Dispatcher dispatcher =
                translateFailures(() -> connection.createDispatcher(handler).subscribe(subject));
        return () -> {
            if (dispatcher.isActive() && connection.getStatus() != Connection.Status.CLOSED) {
                connection.closeDispatcher(dispatcher);
            }
        };
    }

    @Override
    public void pause(Duration time) throws QueryFault {
        translateFailures(() -> {
            Thread.sleep(time.toMillis());
            return true;
        });
    }

    @Override
    public String serverId() {
        return Optional.ofNullable(connection.getServerInfo())
                .map(ServerInfo::getServerId)
                .orElse("");
    }

    @Override
    public boolean switchServer() throws QueryFault {
        return translateFailures(() -> {
            String before = serverId();
            connection.forceReconnect();
            return !serverId().equals(before);
        });
    }

    @Override
    public void close() {
        Connector.close(connection);
    }

    /** Applies the account's JetStream API prefix. */
    private String withApiPrefix(String subject) {
        return subject.startsWith(ConnectionSettings.DEFAULT_API_PREFIX + ".")
                ? apiPrefix + subject.substring(ConnectionSettings.DEFAULT_API_PREFIX.length())
                : subject;
    }

    private static @Nullable Headers headersFor(String subject) {
        return subject.startsWith(MONITORING_PREFIX) ? GZIP_HEADERS : null;
    }

    private static String decodePayload(Message message) {
        byte[] data = message.getData();
        if (message.hasHeaders() && "gzip".equals(message.getHeaders().getLast("Content-Encoding"))) {
            try (var unpacked = new GZIPInputStream(new ByteArrayInputStream(data))) {
                data = unpacked.readAllBytes();
            } catch (IOException e) {
                return ""; // treated like any other malformed reply
            }
        }
        return new String(data, StandardCharsets.UTF_8);
    }

    /**
     * Returns whether the connection has ended, or is down and was turned away by a server. After a change of its
     * password, the library keeps trying until one server has rejected it twice.
     */
    public boolean isClosed() {
        Connection.Status status = connection().getStatus();
        return status == Connection.Status.CLOSED || (status != Connection.Status.CONNECTED && hasServerError());
    }

    boolean hasServerError() {
        String error = connection().getLastError();
        return error != null && !error.isEmpty();
    }
}
