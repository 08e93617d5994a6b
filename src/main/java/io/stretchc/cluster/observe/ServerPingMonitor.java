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
 * A roll-call that never ends: all servers are pinged several times a second, and a server that answered recently is
 * present. An observation therefore need not wait for servers that do not answer, and a new server is noticed at any
 * time.
 *
 * <p>It wraps a connection to the system account, and answers the observer's pings itself.
 */
public final class ServerPingMonitor implements ClusterQuery {
    private static final String PING = "$SYS.REQ.SERVER.PING";
    private static final String TO_ONE = "$SYS.REQ.SERVER.";
    private static final Duration EVERY = Duration.ofMillis(200);
    private static final Duration FIRST = Duration.ofMillis(400);
    private static final Duration LATELY = Duration.ofMillis(800);
    private static final Duration NOBODY = Duration.ofSeconds(3);
    /** A server that was just stopped still counts as a member for some seconds, and a change of server costs some too. */
    private static final Duration MISSED = Duration.ofSeconds(5);

    /** Answers that are missed within this time of each other count as missed all the time. */
    private static final Duration AGAIN = Duration.ofSeconds(2);

    private static final Duration KNOCK = Duration.ofMillis(100);
    private static final long LOOK_MILLIS = 20;

    private final ClusterQuery system;
    private final LongSupplier nanos;
    private final Map<String, Heard> heard = new HashMap<>();
    private final Ongoing asking;
    private boolean doorsSeen;

    /** When the first answer came after nobody was heard: behind a large answer, all others wait. */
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
                begun = now - newest > LATELY.toNanos() ? now : begun;
                newest = now;
                heard.put(id, new Heard(now, text));
                heard.notifyAll();
            }
        }
    }

    /** The servers that answered within most of a second; waits until all have had time to answer. */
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
     * Returns whether more answers must be awaited: nobody has answered yet or, on the first call, a server that sent a
     * greeting has not. A busy server takes its time.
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
     * Asks one server. If nobody listens for a request to it, the server is gone, whatever it answered before, or its
     * release does not know this request, as `RAFTZ` up to 2.9: whether it listens for one that all releases know decides.
     * A server that dies while a request is under way never answers: its neighbours notice its end a moment after the
     * request was sent, and a second request then shows it.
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

    /** The servers that sent a greeting when the connection was made; only the first call returns them. */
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

    /** Connects to another server once answers were missed in every observation for a while. */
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
        return false; // the answers over the other server come during the next observations
    }

    @Override
    public void close() {
        asking.close();
        system.close();
    }
}
