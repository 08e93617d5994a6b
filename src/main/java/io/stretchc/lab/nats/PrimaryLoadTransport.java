package io.stretchc.lab.nats;

import io.nats.client.Subscription;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.lab.load.LoadSite;
import io.stretchc.lab.load.LoadTransport;
import io.stretchc.lab.load.StreamSetup;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.platform.system.Threads;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The connections of a load whose clients follow the primary of mirrored clusters. They are connected to both sites, and
 * use the one that the newest recorded roles name. A former primary that returns has older roles, and so gets no writes.
 */
public final class PrimaryLoadTransport implements LoadTransport {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Map<SiteName, JnatsLoadTransport> sites;
    private final AtomicReference<SiteRoles> roles;
    private final ScheduledExecutorService pollers;

    private PrimaryLoadTransport(Map<SiteName, JnatsLoadTransport> sites, SiteRoles initial) {
        this.sites = sites;
        this.roles = new AtomicReference<>(initial);
        // A site that does not respond must not delay the news from the other one.
        this.pollers = Threads.scheduledPool("roles", sites.size());
    }

    /** Connects to both sites, in the account of the streams. */
    public static PrimaryLoadTransport connect(Map<SiteName, ConnectionSettings> credentials, String run)
            throws QueryFault {
        var sites = new TreeMap<SiteName, JnatsLoadTransport>();
        try {
            for (Map.Entry<SiteName, ConnectionSettings> site : credentials.entrySet()) {
                sites.put(site.getKey(), JnatsLoadTransport.connect(site.getValue(), run));
            }
            SiteRoles initial = sites.entrySet().stream()
                    .flatMap(site -> RecordedRoles.read(site.getValue().account(), site.getKey()).stream())
                    .max(Comparator.comparingLong(SiteRoles::epoch))
                    .orElseThrow(() -> QueryFault.lost("""
                            the primary is unknown: neither site has recorded its role in this account

                            Deploy the clusters with `stretchc plan` and `stretchc apply` first."""));
            var transport = new PrimaryLoadTransport(sites, initial);
            sites.forEach(transport::watchRoles);
            return transport;
        } catch (QueryFault e) {
            sites.values().forEach(JnatsLoadTransport::close);
            throw e;
        }
    }

    private void watchRoles(SiteName site, JnatsLoadTransport transport) {
        var unused = pollers.scheduleWithFixedDelay(
                () -> RecordedRoles.read(transport.account(), site).ifPresent(this::adoptIfNewer),
                POLL_INTERVAL.toMillis(),
                POLL_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void adoptIfNewer(SiteRoles recorded) {
        roles.updateAndGet(known -> recorded.epoch() > known.epoch() ? recorded : known);
    }

    private <T> T inPrimary(Map<SiteName, T> bySite) {
        return Objects.requireNonNull(
                bySite.get(Objects.requireNonNull(roles.get()).primary()));
    }

    @Override
    public String cluster() {
        return inPrimary(sites).cluster();
    }

    @Override
    public TargetStream ensureStream(StreamSetup setup) throws StretchcException {
        return inPrimary(sites).ensureStream(setup);
    }

    @Override
    public Publisher openPublisher(LoadSite writers, ConnectionListener listener) throws QueryFault {
        var publishers = new TreeMap<SiteName, Publisher>();
        for (Map.Entry<SiteName, JnatsLoadTransport> site : sites.entrySet()) {
            JnatsLoadTransport transport = site.getValue();
            var servers = new LoadSite(writers.name(), transport.credentials().urls());
            publishers.put(site.getKey(), transport.openPublisher(servers, listener));
        }
        return (stream, subject, messageId, text, timeout) ->
                inPrimary(publishers).publish(stream, subject, messageId, text, timeout);
    }

    /** Creates the consumer in the primary only. The standby gets it, with its position, from a checkpoint. */
    @Override
    public Subscription subscribe(String stream, String consumer) throws QueryFault {
        JnatsLoadTransport primary = inPrimary(sites);
        var subscriptions = new TreeMap<SiteName, Subscription>();
        for (Map.Entry<SiteName, JnatsLoadTransport> site : sites.entrySet()) {
            JnatsLoadTransport transport = site.getValue();
            subscriptions.put(
                    site.getKey(),
                    transport.equals(primary)
                            ? transport.subscribe(stream, consumer)
                            : transport.bind(stream, consumer));
        }
        return new PrimarySubscription(subscriptions);
    }

    @Override
    public void close() {
        pollers.shutdownNow();
        sites.values().forEach(JnatsLoadTransport::close);
    }

    /** Fetches from the primary, and acknowledges a message in the site that delivered it. For one thread. */
    private final class PrimarySubscription implements Subscription {
        private final Map<SiteName, Subscription> subscriptions;
        private Subscription lastFetched;

        PrimarySubscription(Map<SiteName, Subscription> subscriptions) {
            this.subscriptions = subscriptions;
            this.lastFetched = inPrimary(subscriptions);
        }

        @Override
        public List<Delivery> fetch(int maxMessages, Duration timeout) {
            lastFetched = inPrimary(subscriptions);
            return lastFetched.fetch(maxMessages, timeout);
        }

        @Override
        public void acknowledge(Delivery message) {
            lastFetched.acknowledge(message);
        }

        @Override
        public OptionalLong ackFloor() {
            return inPrimary(subscriptions).ackFloor();
        }
    }
}
