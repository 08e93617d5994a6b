package io.stretchc.lab.nats;

import io.nats.client.Subscription;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.lab.load.LoadSite;
import io.stretchc.lab.load.LoadTransport;
import io.stretchc.lab.load.StreamSetup;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.JetStreamClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The connections of a load whose clients follow the primary of mirrored clusters. They are connected to both sites, and
 * use the one that the newest recorded roles name. A former primary that returns has older roles, and so gets no writes.
 */
public final class PrimaryLoadTransport implements LoadTransport {
    private final Map<SiteName, JnatsLoadTransport> sites;
    private final RoleWatcher roles;

    private PrimaryLoadTransport(Map<SiteName, JnatsLoadTransport> sites, RoleWatcher roles) {
        this.sites = sites;
        this.roles = roles;
    }

    /** Connects to both sites, in the account of the streams. */
    public static PrimaryLoadTransport connect(Map<SiteName, ConnectionSettings> credentials, String run)
            throws QueryFault {
        var sites = new TreeMap<SiteName, JnatsLoadTransport>();
        try {
            for (Map.Entry<SiteName, ConnectionSettings> site : credentials.entrySet()) {
                sites.put(site.getKey(), JnatsLoadTransport.connect(site.getValue(), run));
            }
            var accounts = new TreeMap<SiteName, JetStreamClient>();
            sites.forEach((site, transport) -> accounts.put(site, transport.account()));
            return new PrimaryLoadTransport(sites, new RoleWatcher(accounts));
        } catch (QueryFault e) {
            sites.values().forEach(JnatsLoadTransport::close);
            throw e;
        }
    }

    @Override
    public String cluster() {
        return roles.inPrimary(sites).cluster();
    }

    @Override
    public TargetStream ensureStream(StreamSetup setup) throws StretchcException {
        return roles.inPrimary(sites).ensureStream(setup);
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
                roles.inPrimary(publishers).publish(stream, subject, messageId, text, timeout);
    }

    /** Creates the consumer in the primary only. The standby gets it, with its position, from a checkpoint. */
    @Override
    public Subscription subscribe(String stream, String consumer) throws QueryFault {
        JnatsLoadTransport primary = roles.inPrimary(sites);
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
        roles.close();
        sites.values().forEach(JnatsLoadTransport::close);
    }

    /** Fetches from the primary, and acknowledges a message in the site that delivered it. For one thread. */
    private final class PrimarySubscription implements Subscription {
        private final Map<SiteName, Subscription> subscriptions;
        private Subscription lastFetched;

        PrimarySubscription(Map<SiteName, Subscription> subscriptions) {
            this.subscriptions = subscriptions;
            this.lastFetched = roles.inPrimary(subscriptions);
        }

        @Override
        public List<Delivery> fetch(int maxMessages, Duration timeout) {
            lastFetched = roles.inPrimary(subscriptions);
            return lastFetched.fetch(maxMessages, timeout);
        }

        @Override
        public void acknowledge(Delivery message) {
            lastFetched.acknowledge(message);
        }

        @Override
        public OptionalLong ackFloor() {
            return roles.inPrimary(subscriptions).ackFloor();
        }
    }
}
