package io.stretchc.nats;

import io.stretchc.platform.system.Threads;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the greetings at several URLs in parallel. The results are in the order of the URLs, with one for each IP
 * address of a host name.
 */
public final class Greetings {
    private static final Logger LOG = LoggerFactory.getLogger(Greetings.class);
    private static final Duration TOTAL_TIMEOUT = Greeting.TIMEOUT.multipliedBy(2);

    private static final Duration GRACE_PERIOD = Duration.ofMillis(200);

    /** The initial TCP retransmission timeout, after which a lost SYN is sent again. */
    private static final Duration TCP_RETRANSMISSION_DELAY = Duration.ofSeconds(1);

    private final long startNanos = System.nanoTime();
    private final List<Greeting[]> results = new ArrayList<>();
    private final Tunnels tunnels;
    private int pending;
    /** Nanoseconds from the start to the latest greeting; 0 until there is one. */
    private long slowestNanos;

    private Greetings(List<String> urls, Tunnels tunnels) {
        this.tunnels = tunnels;
        pending = urls.size();
        urls.forEach(u -> results.add(placeholders(u, 1)));
    }

    /** Starts collecting at the URLs of a connection. */
    public static Greetings collect(ConnectionSettings settings) {
        return collect(settings.urls(), settings.tunnels());
    }

    /** Starts collecting in the background. */
    public static Greetings collect(List<String> urls, Tunnels tunnels) {
        var greetings = new Greetings(urls, tunnels);
        for (int i = 0; i < urls.size(); i++) {
            int urlIndex = i;
            Threads.start("greet", () -> greetings.fetchAll(urlIndex, urls.get(urlIndex)));
        }
        return greetings;
    }

    /** Returns placeholders for addresses that have not responded yet. */
    private static Greeting[] placeholders(String url, int addresses) {
        var placeholders = new Greeting[addresses];
        Arrays.fill(placeholders, Greeting.failed(url, Greeting.Failure.TIMED_OUT));
        return placeholders;
    }

    private void fetchAll(int urlIndex, String url) {
        List<InetSocketAddress> addresses;
        try {
            addresses = resolve(ServerAddress.parse(url));
        } catch (CredentialsException e) {
            recordResult(urlIndex, 0, Greeting.failed(url, Greeting.Failure.INVALID_ADDRESS));
            return;
        } catch (UnknownHostException e) {
            recordResult(urlIndex, 0, Greeting.failed(url, Greeting.Failure.UNKNOWN_HOST));
            return;
        }
        synchronized (this) {
            results.set(urlIndex, placeholders(url, addresses.size()));
            pending += addresses.size() - 1;
        }
        for (int i = 0; i < addresses.size(); i++) {
            int addressIndex = i;
            Threads.start(
                    "greet",
                    () -> recordResult(urlIndex, addressIndex, Greeting.fetch(url, addresses.get(addressIndex))));
        }
    }

    private List<InetSocketAddress> resolve(ServerAddress server) throws UnknownHostException {
        Optional<InetSocketAddress> tunnel = tunnels.find(server.host(), server.port());
        if (tunnel.isPresent()) {
            return List.of(tunnel.get());
        }
        return Stream.of(InetAddress.getAllByName(server.host()))
                .map(address -> new InetSocketAddress(address, server.port()))
                .toList();
    }

    private synchronized void recordResult(int urlIndex, int addressIndex, Greeting greeting) {
        // A URL that cannot be parsed may have a password in an unexpected position.
        String address =
                greeting.failure() == Greeting.Failure.INVALID_ADDRESS ? "an invalid URL" : greeting.displayUrl();
        LOG.debug(
                "Greeting from {} after {} ms: {}",
                address,
                Duration.ofNanos(System.nanoTime() - startNanos).toMillis(),
                greeting.info() == null ? greeting.describeFailure() : "received");
        results.get(urlIndex)[addressIndex] = greeting;
        pending--;
        if (greeting.info() != null) {
            slowestNanos = System.nanoTime() - startNanos;
        }
        notifyAll();
    }

    /**
     * Returns the results once a server has responded and the others have had about twice as long. The hosts of a lost
     * site do not even refuse connections, so waiting for all would take seconds.
     */
    public List<Greeting> awaitPrompt() {
        return awaitWithExtraTime(Duration.ZERO);
    }

    /** Returns the results like {@link #awaitPrompt}, but also waits for a server whose first packet was lost. */
    public List<Greeting> awaitRetransmitted() {
        return awaitWithExtraTime(TCP_RETRANSMISSION_DELAY);
    }

    private List<Greeting> awaitWithExtraTime(Duration extraTime) {
        List<Greeting> collected = await(() -> slowestNanos == 0
                ? TOTAL_TIMEOUT.toNanos()
                : GRACE_PERIOD.toNanos() + 2 * slowestNanos + extraTime.toNanos());
        return collected.stream()
                .filter(g -> g.failure() != Greeting.Failure.TIMED_OUT)
                .toList();
    }

    /** Waits for all results, or for a number of nanoseconds from the start, which can change meanwhile. */
    private synchronized List<Greeting> await(LongSupplier waitNanos) {
        while (pending > 0) {
            long end = startNanos + Math.min(waitNanos.getAsLong(), TOTAL_TIMEOUT.toNanos());
            long remainingMillis = Duration.ofNanos(end - System.nanoTime()).toMillis();
            if (remainingMillis <= 0) {
                break;
            }
            try {
                wait(remainingMillis);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return results.stream().flatMap(Arrays::stream).toList();
    }

    /** Returns the results so far, without waiting. */
    public List<Greeting> received() {
        return await(() -> 0);
    }

    /** Waits for the result of every address. */
    public List<Greeting> awaitAll() {
        return await(TOTAL_TIMEOUT::toNanos);
    }
}
