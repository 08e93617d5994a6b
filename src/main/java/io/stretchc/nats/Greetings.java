package io.stretchc.nats;

import io.stretchc.platform.system.Threads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The greetings at some addresses, which are all asked at the same time. They are in the order of the addresses, with one
 * for each server behind a name.
 */
public final class Greetings {
    private static final Duration LONGEST = Greeting.PATIENCE.multipliedBy(2);

    private static final Duration ALLOWANCE = Duration.ofMillis(200);

    /** The time after which the first packet of a connection is sent again. */
    private static final Duration REPEATED = Duration.ofSeconds(1);

    private final long begun = System.nanoTime();
    private final List<Greeting[]> heard = new ArrayList<>();
    private int awaited;
    private long slowest;

    private Greetings(List<String> urls) {
        awaited = urls.size();
        urls.forEach(u -> heard.add(late(u, 1)));
    }

    /** Begins to ask. */
    public static Greetings at(List<String> urls) {
        var greetings = new Greetings(urls);
        for (int i = 0; i < urls.size(); i++) {
            int at = i;
            Threads.start("greet", () -> greetings.ask(at, urls.get(at)));
        }
        return greetings;
    }

    /** What is known of the places behind an address before any of them greeted. */
    private static Greeting[] late(String url, int places) {
        var late = new Greeting[places];
        Arrays.fill(late, Greeting.none(url, Greeting.LATE));
        return late;
    }

    private void ask(int at, String url) {
        InetAddress[] places;
        try {
            places = InetAddress.getAllByName(ServerAddress.of(url).host());
        } catch (CredentialsException e) {
            came(at, 0, Greeting.none(url, "the address is not valid"));
            return;
        } catch (UnknownHostException e) {
            came(at, 0, Greeting.none(url, "the host name is unknown"));
            return;
        }
        synchronized (this) {
            heard.set(at, late(url, places.length));
            awaited += places.length - 1;
        }
        for (int i = 0; i < places.length; i++) {
            int place = i;
            Threads.start("greet", () -> came(at, place, Greeting.at(url, places[place])));
        }
    }

    private synchronized void came(int at, int place, Greeting greeting) {
        heard.get(at)[place] = greeting;
        awaited--;
        if (greeting.info() != null) {
            slowest = System.nanoTime() - begun;
        }
        notifyAll();
    }

    /**
     * What was heard when a server had greeted and the others had had a fair chance, measured by the slowest one that did:
     * a server of a lost site refuses nothing, so that waiting for it takes seconds.
     */
    public List<Greeting> soon() {
        return within(Duration.ZERO);
    }

    /** The same, when also a server had had its chance whose first packet was lost. */
    public List<Greeting> repeated() {
        return within(REPEATED);
    }

    private List<Greeting> within(Duration more) {
        List<Greeting> soon =
                until(() -> slowest == 0 ? LONGEST.toNanos() : ALLOWANCE.toNanos() + 2 * slowest + more.toNanos());
        return soon.stream().filter(g -> !g.silence().equals(Greeting.LATE)).toList();
    }

    /** Waits until all have greeted, or until a time has passed that can change meanwhile. */
    private synchronized List<Greeting> until(LongSupplier time) {
        while (awaited > 0) {
            long end = begun + Math.min(time.getAsLong(), LONGEST.toNanos());
            long left = Duration.ofNanos(end - System.nanoTime()).toMillis();
            if (left <= 0) {
                break;
            }
            try {
                wait(left);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return heard.stream().flatMap(Arrays::stream).toList();
    }

    /** What was heard at every address, or why nothing was. */
    public List<Greeting> all() {
        return until(LONGEST::toNanos);
    }
}
