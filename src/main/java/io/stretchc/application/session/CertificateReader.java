package io.stretchc.application.session;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ObservedCertificate;
import io.stretchc.cluster.snapshot.ObservedCertificate.Source;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.nats.TlsPort;
import io.stretchc.nats.Tunnels;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.tls.CertificateSummary;
import io.stretchc.platform.tls.Issuers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds to a snapshot the certificates that can be read from this machine. Servers report no certificate authorities,
 * and older versions no certificates at all.
 *
 * @param lab the lab that runs the topology, with its own addresses and files
 * @param hosts the inspected hosts, from which files are read. Without them, only those of local servers are
 * @param tunnels how to connect to the servers' ports; empty to make no connection
 */
record CertificateReader(
        ResolvedTopology topology, Optional<LocalCluster> lab, Optional<LiveHosts> hosts, Optional<Tunnels> tunnels) {
    private static final int MAX_FILE_BYTES = 4 * 1024 * 1024;
    private static final int PARALLEL_SERVERS = 32;

    ClusterSnapshot addTo(ClusterSnapshot snapshot) {
        if (snapshot.servers().stream().allMatch(server -> server.tlsPorts().isEmpty())) {
            return snapshot;
        }
        ClusterModel cluster =
                ReplacementResolver.of(topology, snapshot).topology().backbone();
        var membership = new MembershipView(cluster, snapshot);
        var tasks = new ArrayList<Callable<ServerState>>();
        for (ServerState server : snapshot.servers()) {
            Optional<ServerModel> model = membership
                    .declarationOf(server)
                    .filter(declared -> declared.isDeclared() && snapshot.covers(server.cluster()));
            tasks.add(() -> model.map(declared -> addTo(server, declared)).orElse(server));
        }
        List<ServerState> servers = Threads.runAll(
                "certificates",
                PARALLEL_SERVERS,
                tasks,
                RuntimeException.class,
                () -> new IllegalStateException("interrupted"));
        return snapshot.with(servers, snapshot.meta(), snapshot.streams());
    }

    private ServerState addTo(ServerState server, ServerModel model) {
        ServerState.Links links = server.live().links();
        if (links == null) {
            return server;
        }
        Map<String, List<X509Certificate>> presented =
                links.certificateExpiry() == null ? readPorts(server, model) : Map.of();
        var certificates = new ArrayList<ObservedCertificate>();
        for (String kind : server.tlsPorts().keySet()) {
            Optional<TlsBlock> tls = Optional.ofNullable(tlsOf(kind)).filter(block -> lab.isEmpty());
            List<X509Certificate> authorities = tls.map(TlsBlock::caFile)
                    .map(path -> readAuthorities(model, path))
                    .orElse(List.of());
            certificates.addAll(describe(kind, Source.HANDSHAKE, presented.getOrDefault(kind, List.of()), authorities));
            for (String path : tls.map(TlsBlock::certFiles).orElse(List.of())) {
                certificates.addAll(describe(kind, Source.FILE, readFromHost(model, path), authorities));
            }
        }
        return server.with(
                server.jetstream(),
                server.live()
                        .withLinks(links.withCertificates(
                                certificates.stream().distinct().toList())));
    }

    private @Nullable TlsBlock tlsOf(String kind) {
        return topology.backbone().tls().forKind(kind);
    }

    private static List<ObservedCertificate> describe(
            String kind, Source source, List<X509Certificate> chain, List<X509Certificate> authorities) {
        if (chain.isEmpty()) {
            return List.of();
        }
        var certificates = new ArrayList<ObservedCertificate>();
        certificates.add(
                new ObservedCertificate(kind, source, chain.get(0).getNotAfter().toInstant()));
        List<X509Certificate> candidates =
                Stream.concat(chain.stream(), authorities.stream()).toList();
        for (X509Certificate issuer : Issuers.of(chain.get(0), candidates)) {
            certificates.add(new ObservedCertificate(
                    kind, Source.AUTHORITY, issuer.getNotAfter().toInstant()));
        }
        return certificates;
    }

    /** The addresses of the topology may lead to another installation of it than the one that was observed. */
    private Map<String, List<X509Certificate>> readPorts(ServerState server, ServerModel model) {
        Optional<HostPort> client = findClientAddress(model);
        var chains = new TreeMap<String, List<X509Certificate>>();
        if (tunnels.isEmpty() || client.isEmpty() || server.tlsPorts().isEmpty()) {
            return chains;
        }
        if (TlsBlock.greetsFirst("client", tlsOf("client"))
                && TlsPort.leadsToOtherServer(client.get(), server.live().id(), tunnels.get())) {
            return chains;
        }
        server.tlsPorts().forEach((kind, port) -> {
            var address = new HostPort(client.get().host(), port);
            boolean greetsFirst = TlsBlock.greetsFirst(kind, tlsOf(kind));
            chains.put(kind, new TlsPort(address, greetsFirst, tunnels.get()).readCertificates());
        });
        return chains;
    }

    private Optional<HostPort> findClientAddress(ServerModel model) {
        return lab.map(local -> local.servers().stream()
                        .filter(server -> server.name().equals(model.name()) && server.role() == model.role())
                        .map(server -> new HostPort(server.host(), server.client()))
                        .findFirst())
                .orElseGet(() -> Optional.of(model.clientAddress()));
    }

    /** A copy on this machine will do, because an authority counts only if it has signed the server's certificate. */
    private List<X509Certificate> readAuthorities(ServerModel model, String path) {
        List<X509Certificate> onHost = readFromHost(model, path);
        return onHost.isEmpty() ? readLocalFile(model.expandPlaceholders(path)) : onHost;
    }

    private List<X509Certificate> readFromHost(ServerModel model, String path) {
        String file = model.expandPlaceholders(path);
        if (hosts.isPresent()) {
            return CertificateSummary.parseAll(hosts.get().hosts().readCertificates(model.host(), file));
        }
        return HostPort.isLoopback(model.host()) ? readLocalFile(file) : List.of();
    }

    /** A relative path begins in the working directory, in which the process driver starts servers. */
    private static List<X509Certificate> readLocalFile(String name) {
        try {
            Path file = InputFile.path(name);
            InputFile.checkRegularFile(file);
            return CertificateSummary.parseAll(
                    new String(InputFile.read(file, MAX_FILE_BYTES), StandardCharsets.US_ASCII));
        } catch (IOException e) {
            return List.of(); // The health check names what was not read.
        }
    }
}
