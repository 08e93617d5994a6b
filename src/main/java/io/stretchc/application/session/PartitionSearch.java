package io.stretchc.application.session;

import io.stretchc.cluster.observe.ClusterQuery.Doorkeeper;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.partition.Partition;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Greeting;
import io.stretchc.nats.Greetings;
import io.stretchc.nats.TlsFiles;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the partitions of a cluster that an observation through one server misses, by connecting to each running server
 * that did not respond there.
 */
final class PartitionSearch {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionSearch.class);
    private final ResolvedTopology topology;
    private final ClusterConnectionSettings credentials;
    private final Clock clock;

    /** The client addresses of all servers and standby servers; in a lab, those of the lab. */
    private final List<String> declaredUrls;

    PartitionSearch(
            ResolvedTopology topology, Optional<LocalCluster> lab, ClusterConnectionSettings credentials, Clock clock) {
        this.topology = topology;
        this.credentials = credentials;
        this.clock = clock;
        ClusterModel cluster = topology.backbone();
        this.declaredUrls = lab.map(l -> l.servers().stream()
                        .filter(s -> s.cluster().equals(cluster.name()))
                        .map(LocalServer::url))
                .orElseGet(() -> cluster.all().filter(ServerModel::isDeclared).map(cluster::clientUrl))
                .distinct()
                .toList();
    }

    /** Begins to probe the addresses of the credentials. */
    Greetings probeGiven() {
        return Greetings.collect(credentials.system());
    }

    /** Begins to probe the addresses that only the topology names. */
    Greetings probeOthers() {
        return Greetings.collect(
                declaredUrls.stream().filter(url -> !isGiven(url)).toList(),
                credentials.system().tunnels());
    }

    /**
     * Completes an observation. The probes are awaited only if a server is missing in it.
     *
     * @param given the result of {@link #probeGiven}
     * @param others the result of {@link #probeOthers}
     */
    Survey completeSurvey(ClusterSnapshot snapshot, Supplier<Greetings> given, Greetings others) {
        var first = new Partition(snapshot);
        if (!snapshot.cluster().equals(topology.backbone().name()) || isComplete(first, others)) {
            return Survey.of(topology, snapshot);
        }
        LOG.debug("Not every declared server was observed; searching for other partitions");
        var partitions = new ArrayList<>(List.of(first));
        var unqueried = new ArrayList<Survey.Unqueried>();
        for (Greeting greeting : findCandidates(first, given.get(), others)) {
            Optional<Doorkeeper> server = greeting.server();
            if (server.isPresent()
                    && partitions.stream().anyMatch(p -> p.contains(server.get().id()))) {
                continue;
            }
            try {
                Partition found = observeAt(greeting.url());
                if (found.snapshot().cluster().equals(snapshot.cluster())
                        && partitions.stream().noneMatch(found::overlaps)) {
                    LOG.debug("Found another partition at {}", greeting.displayUrl());
                    partitions.add(found);
                } else if (server.isPresent()) {
                    partitions.set(
                            0,
                            partitions.get(0).withDuplicate(found, server.get().id()));
                }
            } catch (QueryFault e) {
                server.ifPresent(s -> unqueried.add(
                        new Survey.Unqueried(new ServerName(s.name()), Messages.toOneLine(e.getMessage()))));
            }
        }
        return new Survey(topology, partitions, unqueried);
    }

    /**
     * Returns whether the partition has every declared server itself, not its stand-in, and no other process was seen.
     */
    private boolean isComplete(Partition partition, Greetings others) {
        boolean hasOutsider = others.received().stream()
                .flatMap(greeting -> greeting.server().stream())
                .anyMatch(server -> !partition.contains(server.id()));
        return !hasOutsider
                && partition.servers().size()
                        == partition.snapshot().ownClusterServers().size()
                && topology.backbone().servers().stream().allMatch(declared -> isPresentIn(partition, declared));
    }

    private static boolean isPresentIn(Partition partition, ServerModel declared) {
        return partition.servers().stream()
                .anyMatch(s -> s.name().equals(declared.name()) && Tag.areEquivalent(s.tags(), declared.tags()));
    }

    /** A server that expects the TLS handshake first sends no greeting, so only the topology says who it may be. */
    private boolean mayHideServer(Greeting greeting, Partition observed) {
        ClusterModel cluster = topology.backbone();
        return greeting.isHanging()
                && credentials.system().tls().tlsFirst()
                && cluster.all()
                        .filter(s -> withoutScheme(cluster.clientUrl(s)).equals(withoutScheme(greeting.url())))
                        .noneMatch(s -> isPresentIn(observed, s));
    }

    /**
     * Returns the addresses at which a server of this cluster may run. Those of the topology count only if they lead to
     * the observed cluster, since {@code --server} may point at another installation of the same topology.
     */
    private List<Greeting> findCandidates(Partition observed, Greetings given, Greetings others) {
        List<Greeting> declared = awaitGreetings(others);
        boolean sameInstallation = declaredUrls.stream().anyMatch(this::isGiven)
                || declared.stream().flatMap(g -> g.server().stream()).anyMatch(s -> observed.contains(s.id()));
        return Stream.concat(awaitGreetings(given).stream(), sameInstallation ? declared.stream() : Stream.empty())
                .filter(g -> g.server()
                        .map(s -> topology.backbone().clusterNames().contains(s.cluster()))
                        .orElseGet(() -> mayHideServer(g, observed)))
                .toList();
    }

    /** Waits for all probes only with TLS first, since it takes a timeout to learn that a server sends no greeting. */
    private List<Greeting> awaitGreetings(Greetings greetings) {
        return credentials.system().tls().tlsFirst() ? greetings.awaitAll() : greetings.awaitRetransmitted();
    }

    private Partition observeAt(String url) throws QueryFault {
        var accounts = new TreeMap<String, ConnectionSettings>();
        credentials.accounts().forEach((name, settings) -> accounts.put(name, settingsForUrl(url, settings)));
        var credentialsAtUrl = new ClusterConnectionSettings(
                settingsForUrl(url, credentials.system()),
                accounts,
                credentials.missingCredentialHints(),
                credentials.origin());
        try (var live = LiveCluster.connect(clock, credentialsAtUrl)) {
            return new Partition(live.observe(LiveCluster.expected(topology)));
        }
    }

    /** Points the settings at one address. {@code --tls-name} applies only to the addresses that it was given with. */
    private ConnectionSettings settingsForUrl(String url, ConnectionSettings settings) {
        TlsFiles tls = settings.tls();
        return settings.withUrls(List.of(url))
                .with(isGiven(url) ? tls : new TlsFiles(tls.ca(), tls.cert(), tls.key(), null, tls.tlsFirst()));
    }

    private boolean isGiven(String url) {
        return credentials.system().urls().stream()
                .anyMatch(u -> withoutScheme(u).equals(withoutScheme(url)));
    }

    private static String withoutScheme(String url) {
        return url.replaceFirst("^.*://", "");
    }
}
