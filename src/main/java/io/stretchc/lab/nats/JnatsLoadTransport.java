package io.stretchc.lab.nats;

import io.nats.client.Connection;
import io.nats.client.Subscription;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.DiscardPolicy;
import io.nats.client.api.Placement;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.load.LoadSite;
import io.stretchc.lab.load.LoadTransport;
import io.stretchc.lab.load.StreamSetup;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Connector;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The connections of a load: one for each site, and one for the consumers and for creating streams. */
public record JnatsLoadTransport(
        ConnectionSettings credentials, String run, JetStreamClient account, List<Connection> connections)
        implements LoadTransport {
    private static final Duration SETUP_TIMEOUT = Duration.ofSeconds(40);
    private static final Duration ACK_WAIT = Duration.ofSeconds(5);

    /** Connects to the account of the streams. */
    public static JnatsLoadTransport connect(ConnectionSettings credentials, String run) throws QueryFault {
        Connection connection =
                Connector.connect(credentials, o -> o.connectionName("stretchc load " + run + " consumers"));
        return new JnatsLoadTransport(
                credentials,
                run,
                new JetStreamClient(connection, credentials.apiPrefix()),
                new ArrayList<>(List.of(connection)));
    }

    @Override
    public String cluster() {
        return account.clusterName();
    }

    @Override
    public TargetStream ensureStream(StreamSetup setup) throws StretchcException {
        StreamInfo info = account.findStream(setup.name(), SETUP_TIMEOUT).orElse(null);
        if (info == null) {
            if (!setup.createIfMissing()) {
                throw new StretchcException(
                        StretchcException.Kind.UNREACHABLE,
                        "stream " + Messages.quote(setup.name()) + " not found in the account");
            }
            StreamConfiguration wanted = configuration(setup);
            info = account.retry(
                    "Stream " + Messages.quote(setup.name()),
                    SETUP_TIMEOUT,
                    () -> account.management().addStream(wanted));
        }
        StreamConfiguration actual = info.getConfiguration();
        if (actual.getSubjects() == null || actual.getSubjects().isEmpty()) {
            throw new StretchcException(
                    StretchcException.Kind.UNREACHABLE,
                    "cannot publish to stream " + Messages.quote(setup.name())
                            + ": it has no subjects\n\nIt may be a mirror. Pass another stream with `--stream`.");
        }

        boolean hasLimits = actual.getMaxMsgs() > 0
                || actual.getMaxBytes() > 0
                || (actual.getMaxAge() != null && !actual.getMaxAge().isZero());
        Duration duplicateWindow = actual.getDuplicateWindow() == null ? Duration.ZERO : actual.getDuplicateWindow();
        return new TargetStream(
                kindOf(actual),
                actual.getReplicas(),
                hasLimits,
                duplicateWindow,
                actual.getSubjects().get(0));
    }

    private static StreamConfiguration configuration(StreamSetup setup) {
        var stream = StreamConfiguration.builder()
                .name(setup.name())
                .subjects(setup.subjects())
                .storageType(StorageType.File)
                .replicas(setup.replicas());
        if (!setup.tags().isEmpty() || setup.cluster() != null) {
            stream.placement(Placement.builder()
                    .cluster(setup.cluster())
                    .tags(setup.tags())
                    .build());
        }
        switch (setup.kind()) {
            case LOG -> {}
            case QUEUE -> stream.retentionPolicy(RetentionPolicy.WorkQueue);
            case LATEST -> // The configuration of a key-value bucket with a history of one.
                stream.maxMessagesPerSubject(1)
                        .discardPolicy(DiscardPolicy.New)
                        .allowRollup(true)
                        .denyDelete(true)
                        .allowDirect(true);
        }
        return stream.build();
    }

    @Override
    public Publisher openPublisher(LoadSite site, ConnectionListener listener) throws QueryFault {
        var urls = new ArrayList<>(site.servers());
        credentials.urls().stream().filter(u -> !urls.contains(u)).forEach(urls::add);
        var publisher = new JnatsPublisher(site, listener);
        Connection connection = Connector.connect(
                credentials.withUrls(urls),
                o -> publisher.configure(o).connectionName("stretchc load " + run + " " + site.name()));
        connections.add(connection);
        publisher.attach(connection);
        return publisher;
    }

    @Override
    public Subscription subscribe(String stream, String consumer) throws QueryFault {
        var durable = ConsumerConfiguration.builder()
                .durable(consumer)
                .ackPolicy(AckPolicy.Explicit)
                .ackWait(ACK_WAIT)
                .build();
        return account.retry(
                "Consumer " + Messages.quote(consumer) + " of stream " + Messages.quote(stream), SETUP_TIMEOUT, () -> {
                    account.management().addOrUpdateConsumer(stream, durable);
                    return new JnatsSubscription(account, stream, consumer, account.subscribe(stream, consumer));
                });
    }

    /** Subscribes to a consumer without creating or changing it. It need not exist yet. */
    Subscription bind(String stream, String consumer) throws QueryFault {
        return account.retry(
                "Consumer " + Messages.quote(consumer) + " of stream " + Messages.quote(stream),
                SETUP_TIMEOUT,
                () -> new JnatsSubscription(account, stream, consumer, account.subscribe(stream, consumer)));
    }

    @Override
    public void close() {
        connections.forEach(Connector::close);
    }

    private static StreamKind kindOf(StreamConfiguration config) {
        if (config.getRetentionPolicy() != RetentionPolicy.Limits) {
            return StreamKind.QUEUE;
        }
        return config.getMaxMsgsPerSubject() > 0 ? StreamKind.LATEST : StreamKind.LOG;
    }
}
