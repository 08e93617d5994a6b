package io.stretchc.application.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.compile.ConsumerRequests;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Creates the streams and consumers that a topology declares in its lab. What exists as declared is left unchanged. */
public record DeclaredStreams(Console console, LabState lab, ResolvedTopology topology) {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(15);
    private static final JetStreamApiError NO_RESPONSE =
            new JetStreamApiError(503, ErrorCode.CLUSTER_UNAVAILABLE.number(), "no server responded.");

    /** Creates the streams, and reports those that it cannot create. Returns whether all of them exist now. */
    public boolean create() throws LocalServerException {
        List<StreamSpec> streams = topology.source().streams();
        if (streams.isEmpty()) {
            return true;
        }
        boolean allExist = true;
        try (var live = LiveCluster.connect(console.clock(), credentialsFor(streams))) {
            for (StreamSpec stream : streams) {
                Optional<String> failure = createWithRetries(live, stream);
                if (failure.isPresent()) {
                    console.say(
                            "Warning: cannot create stream "
                                    + Messages.quote(stream.account() + "/"
                                            + stream.name().text()) + ": " + Messages.sanitizeSentence(failure.get()));
                    allExist = false;
                }
            }
        } catch (QueryFault e) {
            throw LocalServerException.unreachable(e.getMessage());
        }
        return allExist;
    }

    /** Returns the credentials of the applications that own the streams, by the topology's names of their accounts. */
    private ClusterConnectionSettings credentialsFor(List<StreamSpec> streams) {
        var owners = new TreeMap<String, ConnectionSettings>();
        streams.stream()
                .map(stream -> stream.account().text())
                .distinct()
                .forEach(account -> LabAccess.findApplicationSettings(lab, account)
                        .ifPresent(settings -> owners.put(account, settings)));
        ClusterConnectionSettings all = LabAccess.connectionSettingsFor(lab, lab.backbone());
        return new ClusterConnectionSettings(all.system(), owners, all.origin());
    }

    /** Returns why the stream could not be created; empty on success. */
    private Optional<String> createWithRetries(LiveCluster live, StreamSpec stream) throws QueryFault {
        Optional<ClusterQuery> account = live.account(stream.account().text());
        if (account.isEmpty()) {
            return Optional.of("the lab has no credentials for its account.");
        }
        Instant deadline = console.clock().now().plus(RETRY_TIMEOUT);
        while (true) {
            Optional<JetStreamApiError> error = requestCreation(account.get(), stream);
            if (error.isEmpty()
                    || !isTransient(error.get())
                    || console.clock().now().isAfter(deadline)) {
                return error.map(JetStreamApiError::text);
            }
            console.pause(Readiness.POLL_INTERVAL);
        }
    }

    /**
     * A new meta leader does not know the tags and the storage of every server yet (seen in the first second on
     * 2.10.27), and for a moment there may be no leader at all.
     */
    private static boolean isTransient(JetStreamApiError error) {
        return error.is(ErrorCode.NO_SUITABLE_PEERS) || error.is(ErrorCode.CLUSTER_UNAVAILABLE);
    }

    private Optional<JetStreamApiError> requestCreation(ClusterQuery account, StreamSpec stream) throws QueryFault {
        String name = stream.name().text();
        Optional<JetStreamApiError> error = request(account, "$JS.API.STREAM.CREATE." + name, creationRequest(stream));
        for (ConsumerSpec consumer : stream.presentConsumers()) {
            if (error.isEmpty()) {
                String config = JsonText.toLine(ConsumerRequests.configuration(consumer));
                error = request(
                        account,
                        ConsumerRequests.subject(name, consumer.name()),
                        ConsumerRequests.creating(name, config));
            }
        }
        return error;
    }

    /** Without a cluster in the request, nats-server prefers the cluster to which this command happens to be connected. */
    private String creationRequest(StreamSpec stream) {
        String cluster = topology.source().namesClusters() ? topology.findClusterFor(stream) : null;
        return StreamRequest.of(stream, topology.source().placementTags(stream), cluster);
    }

    private static Optional<JetStreamApiError> request(ClusterQuery account, String subject, String body)
            throws QueryFault {
        ClusterQuery.Reply reply = account.ask(subject, body, REQUEST_TIMEOUT);
        return reply instanceof ClusterQuery.Reply.Answer ? reply.error() : Optional.of(NO_RESPONSE);
    }
}
