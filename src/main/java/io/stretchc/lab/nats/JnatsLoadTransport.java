package io.stretchc.lab.nats;

import io.nats.client.Connection;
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
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.nats.Connector;
import io.stretchc.nats.JetStreams;
import io.stretchc.nats.Login;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The connections of a load: one for each site, and one for the consumers and for creating streams. */
public record JnatsLoadTransport(Login login, String run, JetStreams account, List<Connection> connections)
        implements LoadTransport {
    private static final Duration PATIENCE = Duration.ofSeconds(40);
    private static final Duration REDELIVERY = Duration.ofSeconds(5);

    /** Connects with a login to the account of the streams. */
    public static JnatsLoadTransport connect(Login login, String run) throws QueryFault {
        Connection own = Connector.connect(login, o -> o.connectionName("stretchc load " + run + " consumers"));
        return new JnatsLoadTransport(
                login, run, new JetStreams(own, login.apiPrefix()), new ArrayList<>(List.of(own)));
    }

    @Override
    public String cluster() {
        return account.cluster();
    }

    @Override
    public Found ensure(StreamSetup setup) throws StretchcException {
        StreamInfo info = account.stream(setup.name(), PATIENCE).orElse(null);
        if (info == null) {
            if (!setup.create()) {
                throw new StretchcException(
                        StretchcException.Kind.UNREACHABLE,
                        "There is no stream " + Messages.of(setup.name()) + " in the account.");
            }
            StreamConfiguration wanted = configuration(setup);
            info = account.retry(
                    "The stream " + Messages.of(setup.name()),
                    PATIENCE,
                    () -> account.manage().addStream(wanted));
        }
        StreamConfiguration has = info.getConfiguration();
        if (has.getSubjects() == null || has.getSubjects().isEmpty()) {
            throw new StretchcException(
                    StretchcException.Kind.UNREACHABLE,
                    "The stream " + Messages.of(setup.name())
                            + " has no subjects, as a mirror, so a load cannot send to it.");
        }
        StreamKind kind = has.getRetentionPolicy() != RetentionPolicy.Limits
                ? StreamKind.QUEUE
                : has.getMaxMsgsPerSubject() > 0 ? StreamKind.LATEST : StreamKind.LOG;
        boolean limited = has.getMaxMsgs() > 0
                || has.getMaxBytes() > 0
                || (has.getMaxAge() != null && !has.getMaxAge().isZero());
        Duration window = has.getDuplicateWindow() == null ? Duration.ZERO : has.getDuplicateWindow();
        return new Found(
                kind, has.getReplicas(), limited, window, has.getSubjects().get(0));
    }

    private static StreamConfiguration configuration(StreamSetup setup) {
        var stream = StreamConfiguration.builder()
                .name(setup.name())
                .subjects(setup.subjects())
                .storageType(StorageType.File)
                .replicas(setup.replicas());
        if (!setup.tags().isEmpty()) {
            stream.placement(Placement.builder().tags(setup.tags()).build());
        }
        switch (setup.kind()) {
            case LOG -> {}
            case QUEUE -> stream.retentionPolicy(RetentionPolicy.WorkQueue);
            case LATEST -> // this is the configuration of a key-value bucket with a history of one
                stream.maxMessagesPerSubject(1)
                        .discardPolicy(DiscardPolicy.New)
                        .allowRollup(true)
                        .denyDelete(true)
                        .allowDirect(true);
        }
        return stream.build();
    }

    @Override
    public Line line(LoadSite site, Watcher watcher) throws QueryFault {
        var urls = new ArrayList<>(site.servers());
        login.urls().stream().filter(u -> !urls.contains(u)).forEach(urls::add);
        var line = new JnatsLine(site, watcher);
        Connection connection = Connector.connect(
                login.at(urls), o -> line.options(o).connectionName("stretchc load " + run + " " + site.name()));
        connections.add(connection);
        line.over(connection);
        return line;
    }

    @Override
    public Tap tap(String stream, String consumer) throws QueryFault {
        var durable = ConsumerConfiguration.builder()
                .durable(consumer)
                .ackPolicy(AckPolicy.Explicit)
                .ackWait(REDELIVERY)
                .build();
        return account.retry("The consumer of " + Messages.of(stream), PATIENCE, () -> {
            account.manage().addOrUpdateConsumer(stream, durable);
            return new JnatsTap(account, stream, consumer, account.messages(stream, consumer));
        });
    }

    @Override
    public void close() {
        connections.forEach(Connector::close);
    }
}
