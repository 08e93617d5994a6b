package io.stretchc.nats;

import io.stretchc.platform.system.Threads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the greetings at several URLs in parallel. The results are in the order of the URLs, with one for each IP
 * address of a host name.
 */
public final class Greetings {
    private static final Logger LOG = LoggerFactory.getLogger(Greetings.class);
    private static final Duration LONGEST = Greeting.PATIENCE.multipliedBy(2);

    private static final Duration ALLOWANCE = Duration.ofMillis(200);

    /** The initial TCP retransmission timeout, after which a lost SYN is sent again. */
    private static final Duration REPEATED = Duration.ofSeconds(1);

    private final long begun = System.nanoTime();
    private final List<Greeting[]> heard = new ArrayList<>();
    private int awaited;
    /** Nanoseconds from the start to the latest greeting; 0 until there is one. */
    private long slowest;

    private Greetings(List<String> urls) {
        awaited = urls.size();
        urls.forEach(u -> heard.add(late(u, 1)));
    }

    /** Starts collecting in the background. */
    public static Greetings at(List<String> urls) {
        var greetings = new Greetings(urls);
        for (int i = 0; i < urls.size(); i++) {
            int at = i;
            Threads.start("greet", () -> greetings.ask(at, urls.get(at)));
        }
        return greetings;
    }

    /** Returns placeholders for addresses that have not responded yet. */
    private static Greeting[] late(String url, int places) {
        var late = new Greeting[places];
        Arrays.fill(late, Greeting.none(url, Greeting.Failure.TIMED_OUT));
        return late;
    }

    private void ask(int at, String url) {
        InetAddress[] places;
        try {
            places = InetAddress.getAllByName(ServerAddress.of(url).host());
        } catch (CredentialsException e) {
            came(at, 0, Greeting.none(url, Greeting.Failure.INVALID_ADDRESS));
            return;
        } catch (UnknownHostException e) {
            came(at, 0, Greeting.none(url, Greeting.Failure.UNKNOWN_HOST));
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
        // A URL that cannot be parsed may have a password in an unexpected position.
        String address = greeting.failure() == Greeting.Failure.INVALID_ADDRESS ? "an invalid URL" : greeting.place();
        LOG.debug(
                "Greeting from {} after {} ms: {}",
                address,
                Duration.ofNanos(System.nanoTime() - begun).toMillis(),
                greeting.info() == null ? greeting.silence() : "received");
        heard.get(at)[place] = greeting;
        awaited--;
        if (greeting.info() != null) {
            slowest = System.nanoTime() - begun;
        }
        notifyAll();
    }

    /**
     * Returns the results once a server has responded and the others have had about twice as long. The hosts of a lost
     * site do not even refuse connections, so waiting for all would take seconds.
     */
    public List<Greeting> soon() {
        return within(Duration.ZERO);
    }

    /** Returns the results like {@link #soon}, but also waits for a server whose first packet was lost. */
    public List<Greeting> repeated() {
        return within(REPEATED);
    }

    private List<Greeting> within(Duration more) {
        List<Greeting> soon =
                until(() -> slowest == 0 ? LONGEST.toNanos() : ALLOWANCE.toNanos() + 2 * slowest + more.toNanos());
        return soon.stream()
                .filter(g -> g.failure() != Greeting.Failure.TIMED_OUT)
                .toList();
    }

    /** Waits for all results, or for a number of nanoseconds from the start, which can change meanwhile. */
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

    /** Waits for the result of every address. */
    public List<Greeting> all() {
        return until(LONGEST::toNanos);
    }
}
