package io.stretchc.nats;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeoutException;

/**
 * The lock that keeps two runs of {@code apply} off one cluster. It needs no meta quorum and leaves nothing behind: the
 * holder subscribes to a subject in the system account and answers requests with its description.
 *
 * <p>The connection does not receive its own messages, so the server's "no responders" status proves that no other
 * client subscribes. A timeout proves nothing. Acquiring the lock takes four steps:
 *
 * <ol>
 *   <li>Send a request, and give up if another run answers.
 *   <li>Subscribe.
 *   <li>Make a round trip to every server. Routes keep the order of subscriptions and messages, so of two runs that
 *       subscribe at the same time, at least one then knows the other, whatever the latency.
 *   <li>Send the request again. If two runs see each other here, the one that started later gives up.
 * </ol>
 */
public final class ClusterLock implements AutoCloseable {
    /** The timeouts of successive requests. A reply can be lost while a server restarts or another run exits. */
    private static final List<Duration> TIMEOUTS =
            List.of(Duration.ofSeconds(2), Duration.ofSeconds(4), Duration.ofSeconds(8));

    private static final Duration ROUND_TRIP_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration CONTENTION_PAUSE = Duration.ofMillis(250);
    private static final int CONTENTION_ATTEMPTS = 20;
    private static final int PARALLEL_ROUND_TRIPS = 32;

    private final JnatsQuery query;
    private final String subject;
    private final Holder self;

    /**
     * A run that holds or wants the lock.
     *
     * @param since when it started, in milliseconds since the epoch
     */
    public record Holder(String description, long since) {
        private static final Comparator<Holder> BY_START =
                Comparator.comparingLong(Holder::since).thenComparing(Holder::description);

        public Holder(String description, Instant since) {
            this(description, since.toEpochMilli());
        }

        private String toJson() {
            return JsonText.toLine(JsonNodeFactory.instance
                    .objectNode()
                    .put("holder", description)
                    .put("since", since));
        }

        private static Holder parse(String answer) {
            JsonNode tree = JsonText.parseOrMissing(answer);
            return new Holder(
                    tree.path("holder").asText("an unknown process"),
                    tree.path("since").asLong());
        }
    }

    /** What a check of the lock found. */
    public sealed interface State {
        /** No other run holds the lock. */
        record Uncontested() implements State {}

        /** Another run holds the lock. */
        record HeldBy(Holder holder) implements State {}

        /** The lock could not be checked; the cause is a sentence. */
        record Unknown(String cause) implements State {}
    }

    private ClusterLock(JnatsQuery query, String subject, Holder self) {
        this.query = query;
        this.subject = subject;
        this.self = self;
    }

    /** Opens the connection of the lock, without acquiring it. */
    public static ClusterLock connect(ConnectionSettings system, Greetings greetings, String cluster, Holder self)
            throws QueryFault {
        return new ClusterLock(JnatsQuery.connectWithoutEcho(system, greetings), subject(cluster), self);
    }

    /** Returns the subject of a cluster's lock. A cluster name need not be a valid token, so it is hashed. */
    public static String subject(String cluster) {
        return "STRETCHC.APPLY." + new ServerName(cluster).peerId();
    }

    /**
     * Tries to acquire the lock. It is held if the result is {@link State.Uncontested}; otherwise, close it.
     *
     * @param servers the servers through which another run may be connected
     */
    public State acquire(List<ServerState> servers) throws QueryFault {
        State before = check();
        if (!(before instanceof State.Uncontested)) {
            return before;
        }
        query.answer(subject, self.toJson());
        flush();
        if (hasServerError()) {
            return permissionFailure();
        }
        List<ServerName> unconfirmed = findUnconfirmedServers(servers);
        if (!unconfirmed.isEmpty()) {
            return new State.Unknown(Messages.format(
                    "%s did not respond within %s s, and another apply may be connected there.",
                    unconfirmed, ROUND_TRIP_TIMEOUT.toSeconds()));
        }
        State state = check();
        for (int attempt = 0; attempt < CONTENTION_ATTEMPTS && isLaterContender(state); attempt++) {
            query.pause(CONTENTION_PAUSE);
            state = check();
        }
        return state;
    }

    /** Asks whether another run holds the lock. */
    public State check() throws QueryFault {
        for (Duration timeout : TIMEOUTS) {
            query.connection().clearLastError();
            Reply reply = query.ask(subject, "", timeout);
            if (reply instanceof Reply.Answer answer) {
                return new State.HeldBy(Holder.parse(answer.text()));
            }
            if (isClosed()) {
                throw QueryFault.lost("The connection that holds the cluster lock was closed.");
            }
            if (reply instanceof Reply.NobodyThere) {
                return new State.Uncontested();
            }
            if (hasServerError()) {
                return permissionFailure();
            }
        }
        return new State.Unknown(Messages.format("""
                A client subscribes to `%s` in the system account, but does not respond. It may be an apply that is
                suspended or whose machine is unreachable, or a subscriber to `>`.""", subject));
    }

    /** Returns whether the connection has ended and will not reconnect, as after a change of its password. */
    public boolean isClosed() {
        return query.isClosed();
    }

    private boolean isLaterContender(State state) {
        return state instanceof State.HeldBy other && Holder.BY_START.compare(self, other.holder()) < 0;
    }

    /** A server reports a permission violation as an error of the connection, which is used only for the lock. */
    private boolean hasServerError() {
        return query.hasServerError();
    }

    private State permissionFailure() {
        return new State.Unknown(Messages.format("""
                The server reported `%s`. The system user must be allowed to publish and subscribe to
                `STRETCHC.APPLY.*`.""", query.connection().getLastError()));
    }

    private void flush() throws QueryFault {
        try {
            query.connection().flush(ROUND_TRIP_TIMEOUT);
        } catch (TimeoutException | IllegalStateException e) {
            throw QueryFault.lost("The connected server did not confirm the subscription of the cluster lock.");
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(QueryFault.lost("Interrupted while acquiring the cluster lock."));
        }
    }

    /** Makes a round trip to each server, and returns those that neither responded nor have left the cluster. */
    private List<ServerName> findUnconfirmedServers(List<ServerState> servers) {
        ExecutorService threads = Threads.pool("lock", PARALLEL_ROUND_TRIPS);
        try {
            List<CompletableFuture<List<ServerName>>> results = servers.stream()
                    .map(server -> CompletableFuture.supplyAsync(
                            () -> completesRoundTrip(server) ? List.<ServerName>of() : List.of(server.name()), threads))
                    .toList();
            return results.stream().flatMap(result -> result.join().stream()).toList();
        } finally {
            threads.shutdownNow();
        }
    }

    private boolean completesRoundTrip(ServerState server) {
        try {
            Reply reply = query.ask("$SYS.REQ.SERVER." + server.live().id() + ".STATSZ", "", ROUND_TRIP_TIMEOUT);
            return reply instanceof Reply.Answer || reply instanceof Reply.NobodyThere;
        } catch (QueryFault e) {
            return false;
        }
    }

    /** Releases the lock. */
    @Override
    public void close() {
        query.close();
    }
}
