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

/**
 * Wraps a system account connection and pings all servers several times a second. It serves an observer's ping from the
 * recent replies, so that repeated observations need not wait for unreachable servers.
 */
public final class ServerPingMonitor implements ClusterQuery {
    private static final String PING = "$SYS.REQ.SERVER.PING";
    private static final String TO_ONE = "$SYS.REQ.SERVER.";
    private static final Duration EVERY = Duration.ofMillis(200);
    private static final Duration FIRST = Duration.ofMillis(400);
    private static final Duration LATELY = Duration.ofMillis(800);
    private static final Duration NOBODY = Duration.ofSeconds(3);
    /** A server that has just stopped counts as a member for some seconds, and reconnecting takes some too. */
    private static final Duration MISSED = Duration.ofSeconds(5);

    /** Requests to switch servers that are closer together than this belong to one period of missed replies. */
    private static final Duration AGAIN = Duration.ofSeconds(2);

    private static final Duration KNOCK = Duration.ofMillis(100);
    private static final long LOOK_MILLIS = 20;

    private final ClusterQuery system;
    private final LongSupplier nanos;
    private final Map<String, Heard> heard = new HashMap<>();
    private final Ongoing asking;
    private boolean doorsSeen;

    /** When replies last started to arrive after a pause. All ping replies queue behind a large reply. */
    private long begun;

    private long newest;
    private long missedSince;
    private long missedAt;

    private record Heard(long at, String answer) {}

    /** Starts pinging. */
    public ServerPingMonitor(ClusterQuery system, LongSupplier nanos) throws QueryFault {
        this.system = system;
        this.nanos = nanos;
        this.begun = nanos.getAsLong();
        this.newest = begun;
        this.asking = system.keepAsking(PING, EVERY, this::hear);
    }

    private void hear(String text) {
        String id = JsonText.tree(text).path("server").path("id").asText("");
        if (!id.isEmpty()) {
            synchronized (heard) {
                long now = nanos.getAsLong();
                if (now - newest > LATELY.toNanos()) {
                    begun = now;
                }
                newest = now;
                heard.put(id, new Heard(now, text));
                heard.notifyAll();
            }
        }
    }

    /** For a ping, returns the recent replies, once all servers have had time to reply. Delegates other requests. */
    @Override
    public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) throws QueryFault {
        if (!subject.equals(PING)) {
            return system.askAll(subject, payload, quiet, deadline);
        }
        synchronized (heard) {
            long end = nanos.getAsLong() + NOBODY.toNanos();
            try {
                while (nanos.getAsLong() < begun + FIRST.toNanos() || (wanting() && nanos.getAsLong() < end)) {
                    heard.wait(LOOK_MILLIS);
                }
            } catch (InterruptedException e) {
                throw Threads.interrupted(QueryFault.lost("Interrupted while asking the servers."));
            }
            return lately();
        }
    }

    /**
     * Returns whether there is no recent reply or, in the first observation, a server that sent a greeting has not
     * replied yet. A busy server can be slow.
     */
    private boolean wanting() {
        return lately().isEmpty()
                || (!doorsSeen
                        && system.doorkeepers().stream()
                                .anyMatch(d -> !d.id().isEmpty() && !heard.containsKey(d.id())));
    }

    private List<String> lately() {
        long from = nanos.getAsLong() - LATELY.toNanos();
        return heard.values().stream()
                .filter(h -> h.at() >= from)
                .sorted(Comparator.comparingLong(Heard::at))
                .map(Heard::answer)
                .toList();
    }

    /**
     * Sends a request, and notices if the addressed server has stopped. "No responders" can also mean that its version
     * lacks the endpoint (RAFTZ up to 2.9), so STATSZ, which all versions have, decides. A server that dies during a
     * request never replies; STATSZ reveals that too, as soon as its peers have noticed.
     */
    @Override
    public Reply ask(String subject, String payload, Duration deadline) throws QueryFault {
        if (!subject.startsWith(TO_ONE)) {
            return system.ask(subject, payload, deadline);
        }
        String id = subject.substring(TO_ONE.length()).replaceFirst("\\..*", "");
        Reply reply = system.ask(subject, payload, deadline, () -> died(id));
        if (reply instanceof Reply.NobodyThere) {
            died(id);
        }
        return reply instanceof Reply.TimedOut && gone(id) ? new Reply.NobodyThere() : reply;
    }

    private boolean died(String id) {
        try {
            if (system.ask(TO_ONE + id + ".STATSZ", "", KNOCK) instanceof Reply.NobodyThere) {
                forget(id);
            }
        } catch (QueryFault e) {
            return false; // the caller learns this from its own request
        }
        return gone(id);
    }

    private void forget(String id) {
        synchronized (heard) {
            heard.remove(id);
        }
    }

    @Override
    public boolean gone(String serverId) {
        synchronized (heard) {
            return !heard.containsKey(serverId);
        }
    }

    /** Returns the greetings only on the first call, since they date from when the connection was made. */
    @Override
    public List<Doorkeeper> doorkeepers() {
        if (doorsSeen) {
            return List.of();
        }
        doorsSeen = true;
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
        if (missedAt == 0 || now - missedAt > AGAIN.toNanos()) {
            missedSince = now;
        }
        missedAt = now;
        if (now - missedSince < MISSED.toNanos()) {
            return false;
        }
        missedAt = 0;
        system.switchServer();
        return false; // replies through the new server arrive during later observations
    }

    @Override
    public void close() {
        asking.close();
        system.close();
    }
}
