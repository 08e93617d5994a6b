package io.stretchc.nats;

import io.nats.client.Connection;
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
public record JnatsQuery(Connection connection, Pulse pulse, String apiPrefix, Greetings greetings)
        implements ClusterQuery {
    /** The prefix of the monitoring endpoints. Their replies can be large, and the requests are safe to repeat. */
    private static final String TO_SERVERS = "$SYS.REQ.SERVER.";

    /** All versions compress monitoring replies on request; a list of streams shrinks to a tenth (2.9 to 2.15). */
    private static final Headers COMPRESSED = new Headers().put("Accept-Encoding", "gzip");

    private static final long SLICE = Duration.ofMillis(100).toNanos();
    /** Effectively disables the library's fixed request timeout, because ours restarts while a large reply arrives. */
    private static final Duration LONGEST = Duration.ofHours(1);

    public static JnatsQuery connect(Login login) throws QueryFault {
        return connect(login, Greetings.at(login.urls()));
    }

    /** Connects, reusing greetings that were already collected for the same addresses. */
    public static JnatsQuery connect(Login login, Greetings greetings) throws QueryFault {
        return connect(login, greetings, UnaryOperator.identity());
    }

    /** Connects so that the connection's subscriptions do not receive its own messages. */
    static JnatsQuery connectWithoutEcho(Login login, Greetings greetings) throws QueryFault {
        return connect(login, greetings, Options.Builder::noEcho);
    }

    private static JnatsQuery connect(Login login, Greetings greetings, UnaryOperator<Options.Builder> more)
            throws QueryFault {
        var pulse = new Pulse();
        Connection connection = Connector.connect(
                login,
                greetings,
                o -> more.apply(o).pingInterval(Pulse.PING).maxPingsOut(0).statisticsCollector(pulse));
        pulse.watch(connection);
        return new JnatsQuery(connection, pulse, login.apiPrefix(), greetings);
    }

    /**
     * Connects to the system account. If the credentials are rejected, the message says where they came from and how to
     * pass others.
     */
    public static JnatsQuery system(Logins logins, Greetings greetings) throws QueryFault {
        try {
            return connect(logins.system(), greetings);
        } catch (QueryFault e) {
            if (e.reason() != QueryFault.Reason.LOGIN) {
                throw e;
            }
            String other = logins.system().credentials() instanceof Credentials.None
                    ? " Pass a login with"
                    : " The login is that of " + logins.origin() + ": check it, or pass another one with";
            throw new QueryFault(
                    e.reason(), e.getMessage() + other + " --context, --creds, --nkey, or --user and --password-env.");
        }
    }

    /** Returns the servers that sent a greeting, whether or not they belong to one cluster. */
    @Override
    public List<Doorkeeper> doorkeepers() {
        return greetings.repeated().stream().flatMap(g -> g.speaker().stream()).toList();
    }

    @Override
    public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) throws QueryFault {
        return askAll(subject, payload, quiet, deadline, answer -> false);
    }

    @Override
    public List<String> askAll(
            String subject, String payload, Duration quiet, Duration deadline, Predicate<String> alone)
            throws QueryFault {
        int breaks = pulse.breaks();
        List<String> answers = collect(subject, payload, quiet, deadline, alone);
        boolean lost = answers.isEmpty() && pulse.breaks() != breaks; // the connection was replaced meanwhile
        return lost && subject.startsWith(TO_SERVERS) ? collect(subject, payload, quiet, deadline, alone) : answers;
    }

    private List<String> collect(
            String subject, String payload, Duration quiet, Duration deadline, Predicate<String> alone)
            throws QueryFault {
        RequestLog log = RequestLog.start(subject(subject), payload);
        long begin = System.nanoTime();
        long end = begin + deadline.toNanos();
        return alive(() -> {
            String inbox = connection.createInbox();
            Subscription replies = connection.subscribe(inbox);
            var all = new ArrayList<String>();
            try {
                connection.publish(subject(subject), inbox, headers(subject), payload.getBytes(StandardCharsets.UTF_8));
                Message message = replies.nextMessage(deadline);
                while (message != null
                        && !message.isStatusMessage()) { // a status message means that there are no responders
                    String answer = text(message);
                    all.add(answer);
                    long now = System.nanoTime();
                    long left = Math.min(Math.max(quiet.toNanos(), now - begin), end - now);
                    message = left <= 0 || alone.test(answer) ? null : replies.nextMessage(Duration.ofNanos(left));
                }
                log.finish(all);
                return all;
            } finally {
                if (replies.isActive()) {
                    replies.unsubscribe();
                }
            }
        });
    }

    /** An operation on the connection. */
    private interface Work<T> {
        T make() throws InterruptedException, IOException;
    }

    private static <T> T alive(Work<T> work) throws QueryFault {
        try {
            return work.make();
        } catch (InterruptedException e) {
            throw Threads.interrupted(QueryFault.lost("Interrupted while asking the cluster."));
        } catch (IllegalStateException | IOException e) {
            throw QueryFault.lost("The connection to the cluster broke.");
        }
    }

    @Override
    public Reply ask(String subject, String payload, Duration deadline) throws QueryFault {
        return ask(subject, payload, deadline, () -> false);
    }

    /** Keeps waiting while any large reply makes progress, because this one may be queued behind it. */
    @Override
    public Reply ask(String subject, String payload, Duration deadline, BooleanSupplier futile) throws QueryFault {
        RequestLog log = RequestLog.start(subject(subject), payload);
        try {
            Reply reply = request(subject, payload, deadline, futile);
            log.finish(reply);
            return reply;
        } catch (QueryFault e) {
            log.finish("connection closed or interrupted");
            throw e;
        }
    }

    private Reply request(String subject, String payload, Duration deadline, BooleanSupplier futile) throws QueryFault {
        int breaks = pulse.breaks();
        long begin = System.nanoTime();
        return alive(() -> {
            CompletableFuture<Message> answer = connection.requestWithTimeout(
                    subject(subject), headers(subject), payload.getBytes(StandardCharsets.UTF_8), LONGEST);
            while (true) {
                long left = Math.max(begin, pulse.progress()) + deadline.toNanos() - System.nanoTime();
                try {
                    Message message = answer.get(Math.min(left, SLICE), TimeUnit.NANOSECONDS);
                    return message.isStatusMessage() ? new Reply.NobodyThere() : new Reply.Answer(text(message));
                } catch (CancellationException | ExecutionException e) {
                    return new Reply.NobodyThere(); // the library cancels a request without responders
                } catch (TimeoutException e) {
                    if (connection.getStatus() == Connection.Status.CLOSED) {
                        throw new IOException("closed", e);
                    }
                    boolean lost = subject.startsWith(TO_SERVERS) && pulse.breaks() != breaks;
                    if (lost || left <= 0 || futile.getAsBoolean()) {
                        answer.cancel(false);
                        return lost ? new Reply.Lost() : new Reply.TimedOut();
                    }
                }
            }
        });
    }

    @Override
    public Ongoing keepAsking(String subject, Duration every, Consumer<String> answers) throws QueryFault {
        String inbox = connection.createInbox();
        Ongoing listening = listen(inbox, m -> {
            if (!m.isStatusMessage()) {
                answers.accept(text(m));
            }
        });
        ScheduledExecutorService timer = Threads.timers("keep asking", 1);
        // Publishing on a closed connection throws, which ends the schedule.
        Runnable ask = () -> connection.publish(subject(subject), inbox, new byte[0]);
        Future<?> asking = timer.scheduleWithFixedDelay(ask, 0, every.toMillis(), TimeUnit.MILLISECONDS);
        return () -> {
            asking.cancel(true);
            timer.shutdownNow();
            listening.close();
        };
    }

    @Override
    public Ongoing answer(String subject, String text) throws QueryFault {
        return listen(subject, m -> {
            if (m.getReplyTo() != null) {
                connection.publish(m.getReplyTo(), text.getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    private Ongoing listen(String subject, MessageHandler handler) throws QueryFault {
        Dispatcher dispatcher = alive(() -> connection.createDispatcher(handler).subscribe(subject));
        return () -> {
            if (dispatcher.isActive() && connection.getStatus() != Connection.Status.CLOSED) {
                connection.closeDispatcher(dispatcher);
            }
        };
    }

    @Override
    public void pause(Duration time) throws QueryFault {
        alive(() -> {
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
        return alive(() -> {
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
    private String subject(String subject) {
        return subject.startsWith(Login.JETSTREAM + ".")
                ? apiPrefix + subject.substring(Login.JETSTREAM.length())
                : subject;
    }

    private static @Nullable Headers headers(String subject) {
        return subject.startsWith(TO_SERVERS) ? COMPRESSED : null;
    }

    private static String text(Message message) {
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
}
