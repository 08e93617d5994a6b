package io.stretchc.cluster.observe;

import io.stretchc.cluster.observe.ClusterQuery.Doorkeeper;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Wraps a system account connection and pings all servers several times a second. It serves an observer's ping from the
 * recent replies, so that repeated observations need not wait for unreachable servers.
 */
public final class ServerPingMonitor implements ClusterQuery {
    private static final String PING = "$SYS.REQ.SERVER.PING";
    private static final String SERVER_PREFIX = "$SYS.REQ.SERVER.";
    private static final Duration PING_INTERVAL = Duration.ofMillis(200);
    private static final Duration INITIAL_WAIT = Duration.ofMillis(400);
    private static final Duration REPLY_VALIDITY = Duration.ofMillis(800);
    private static final Duration NO_REPLY_TIMEOUT = Duration.ofSeconds(3);
    /** A server that has just stopped counts as a member for some seconds, and reconnecting takes some too. */
    private static final Duration SWITCH_AFTER = Duration.ofSeconds(5);

    /** Requests to switch servers that are closer together than this belong to one period of missed replies. */
    private static final Duration MISS_PERIOD_GAP = Duration.ofSeconds(2);

    private static final Duration LIVENESS_TIMEOUT = Duration.ofMillis(100);
    private static final long POLL_MILLIS = 20;

    private final ClusterQuery system;
    private final LongSupplier nanos;
    private final Map<String, PingReply> repliesById = new HashMap<>();
    private final Ongoing pinging;
    private boolean greetingsConsumed;

    /** When replies last started to arrive after a pause. All ping replies queue behind a large reply. */
    private long repliesStartedAt;

    private long lastReplyAt;
    private long missedSince;
    private long lastMissAt;

    private record PingReply(long receivedAt, String text) {}

    /** Starts pinging. */
    public ServerPingMonitor(ClusterQuery system, LongSupplier nanos) throws QueryFault {
        this.system = system;
        this.nanos = nanos;
        this.repliesStartedAt = nanos.getAsLong();
        this.lastReplyAt = repliesStartedAt;
        this.pinging = system.keepAsking(PING, PING_INTERVAL, this::recordReply);
    }

    private void recordReply(String text) {
        String id = JsonText.parseOrMissing(text).path("server").path("id").asText("");
        if (!id.isEmpty()) {
            synchronized (repliesById) {
                long now = nanos.getAsLong();
                if (now - lastReplyAt > REPLY_VALIDITY.toNanos()) {
                    repliesStartedAt = now;
                }
                lastReplyAt = now;
                repliesById.put(id, new PingReply(now, text));
                repliesById.notifyAll();
            }
        }
    }

    /** For a ping, returns the recent replies, once all servers have had time to reply. Delegates other requests. */
    @Override
    public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) throws QueryFault {
        return askAll(subject, payload, quiet, deadline, reply -> false);
    }

    @Override
    public List<String> askAll(
            String subject, String payload, Duration quiet, Duration deadline, Predicate<String> isLastReply)
            throws QueryFault {
        if (!subject.equals(PING)) {
            return system.askAll(subject, payload, quiet, deadline, isLastReply);
        }
        synchronized (repliesById) {
            long end = nanos.getAsLong() + NO_REPLY_TIMEOUT.toNanos();
            try {
                while ((nanos.getAsLong() < repliesStartedAt + INITIAL_WAIT.toNanos()
                                && recentReplies().stream().noneMatch(isLastReply))
                        || (isAwaitingReplies() && nanos.getAsLong() < end)) {
                    repliesById.wait(POLL_MILLIS);
                }
            } catch (InterruptedException e) {
                throw Threads.restoreInterrupt(QueryFault.lost("Interrupted while querying the servers."));
            }
            return recentReplies();
        }
    }

    /**
     * Returns whether there is no recent reply or, in the first observation, a server that sent a greeting has not
     * replied yet. A busy server can be slow.
     */
    private boolean isAwaitingReplies() {
        return recentReplies().isEmpty()
                || (!greetingsConsumed
                        && system.doorkeepers().stream()
                                .anyMatch(d -> !d.id().isEmpty() && !repliesById.containsKey(d.id())));
    }

    private List<String> recentReplies() {
        long from = nanos.getAsLong() - REPLY_VALIDITY.toNanos();
        return repliesById.values().stream()
                .filter(h -> h.receivedAt() >= from)
                .sorted(Comparator.comparingLong(PingReply::receivedAt))
                .map(PingReply::text)
                .toList();
    }

    /**
     * Sends a request, and notices if the addressed server has stopped. "No responders" can also mean that its version
     * lacks the endpoint (RAFTZ before 2.10.26), so STATSZ, which all versions have, decides. A server that dies during a
     * request never replies; STATSZ reveals that too, as soon as its peers have noticed.
     */
    @Override
    public Reply ask(String subject, String payload, Duration deadline) throws QueryFault {
        if (!subject.startsWith(SERVER_PREFIX)) {
            return system.ask(subject, payload, deadline);
        }
        String id = subject.substring(SERVER_PREFIX.length()).replaceFirst("\\..*", "");
        Reply reply = system.ask(subject, payload, deadline, () -> checkStopped(id));
        if (reply instanceof Reply.NobodyThere) {
            checkStopped(id);
        }
        return reply instanceof Reply.TimedOut && gone(id) ? new Reply.NobodyThere() : reply;
    }

    private boolean checkStopped(String id) {
        try {
            if (system.ask(SERVER_PREFIX + id + ".STATSZ", "", LIVENESS_TIMEOUT) instanceof Reply.NobodyThere) {
                forget(id);
            }
        } catch (QueryFault e) {
            return false; // the caller learns this from its own request
        }
        return gone(id);
    }

    private void forget(String id) {
        synchronized (repliesById) {
            repliesById.remove(id);
        }
    }

    @Override
    public boolean gone(String serverId) {
        synchronized (repliesById) {
            return !repliesById.containsKey(serverId);
        }
    }

    /** Returns the greetings only on the first call, since they date from when the connection was made. */
    @Override
    public List<Doorkeeper> doorkeepers() {
        if (greetingsConsumed) {
            return List.of();
        }
        greetingsConsumed = true;
        return system.doorkeepers();
    }

    @Override
    public void pause(Duration time) throws QueryFault {
        system.pause(time);
    }

    @Override
    public String serverId() {
        return system.serverId();
    }

    /** Reconnects only after replies have been missed in every observation for some seconds. */
    @Override
    public boolean switchServer() throws QueryFault {
        long now = nanos.getAsLong();
        if (lastMissAt == 0 || now - lastMissAt > MISS_PERIOD_GAP.toNanos()) {
            missedSince = now;
        }
        lastMissAt = now;
        if (now - missedSince < SWITCH_AFTER.toNanos()) {
            return false;
        }
        lastMissAt = 0;
        system.switchServer();
        return false; // replies through the new server arrive during later observations
    }

    @Override
    public void close() {
        pinging.close();
        system.close();
    }
}
