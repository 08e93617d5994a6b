package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.compiler.conf.RemoteGateway;
import io.stretchc.compiler.conf.UrlCredentials;
import io.stretchc.compiler.resolve.FirstElection;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.SettingKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Converts the remote gateways to the entries of {@code gateway.clusters}. nats-server cannot reload any change to them,
 * so an entry is left to the compiler only if that derives exactly what the servers have. The gateways of a cluster are
 * those of its first server.
 */
final class GatewayImporter {
    private final Map<String, List<ServerConf>> clusters;
    private final Map<String, YamlMap> settingsByServer;
    private final SecretRegistry secrets;
    private final ExtraSettings extraSettings;
    private final TlsImporter tlsImporter;
    private final FirstElection election;

    /** The entries to declare for each cluster, in the order of its configuration. */
    private final Map<String, List<YamlMap>> entriesByCluster = new LinkedHashMap<>();

    /** The gateways for which each cluster reads the URLs from the variable that the compiler names. */
    private final Map<String, Set<String>> urlListsByCluster = new HashMap<>();

    /**
     * Imports the gateways.
     *
     * @param clusters the servers of each cluster, in the order of the topology
     * @param settingsByServer the imported settings of each server, before common ones are extracted
     */
    GatewayImporter(
            Map<String, List<ServerConf>> clusters,
            Map<String, YamlMap> settingsByServer,
            SecretRegistry secrets,
            TlsImporter tlsImporter,
            ServerVersion version) {
        election = new FirstElection(version);
        this.clusters = clusters;
        this.settingsByServer = settingsByServer;
        this.secrets = secrets;
        this.extraSettings = ExtraSettings.shared(secrets, version);
        this.tlsImporter = tlsImporter;
        clusters.forEach((cluster, servers) -> entriesByCluster.put(cluster, importCluster(cluster, servers.get(0))));
    }

    /**
     * Returns the entries.
     *
     * @param topologyName the value of {@code cluster.name}, which only an entry with {@code listed_by} may repeat
     */
    List<YamlMap> entries(String topologyName) {
        var entries = new ArrayList<YamlMap>();
        for (YamlMap settings : mergeEntries()) {
            List<String> listedBy = clusters.keySet().stream()
                    .filter(cluster -> entriesOf(cluster).contains(settings))
                    .toList();
            var entry = new YamlMap();
            entry.putAll(settings);
            if (listedBy.size() < clusters.size() || topologyName.equals(entry.get("name"))) {
                entry.put("listed_by", listedBy);
            }
            entries.add(entry);
        }
        return entries;
    }

    /** Keeps the order of each cluster where they agree, since the digest of a configuration depends on it. */
    private List<YamlMap> mergeEntries() {
        var merged = new ArrayList<YamlMap>();
        for (List<YamlMap> entries : entriesByCluster.values()) {
            int next = merged.size();
            for (int i = entries.size() - 1; i >= 0; i--) {
                if (!merged.contains(entries.get(i))) {
                    merged.add(next, entries.get(i));
                }
                next = merged.indexOf(entries.get(i));
            }
        }
        return merged;
    }

    /** Returns the entries that the servers of a cluster have. */
    List<YamlMap> entriesOf(String cluster) {
        return entriesByCluster.getOrDefault(cluster, List.of());
    }

    /** Returns the URLs with credentials that are now in the files of a server, and will be in variables. */
    Map<String, List<String>> findUrlLists(String cluster, ServerConf server) {
        var lists = new TreeMap<String, List<String>>();
        for (String name : urlListsByCluster.getOrDefault(cluster, Set.of())) {
            server.gateway(name)
                    .filter(remote -> remote.variable() == null)
                    .ifPresent(remote -> lists.put(name, remote.knownUrls()));
        }
        return lists;
    }

    private List<YamlMap> importCluster(String cluster, ServerConf server) {
        var entries = new ArrayList<YamlMap>();
        var names = new LinkedHashSet<String>();
        server.gateways().forEach(remote -> names.add(remote.name()));
        clusters.keySet().stream().filter(other -> !other.equals(cluster)).forEach(names::add);
        for (String name : names) {
            Optional<RemoteGateway> remote = server.gateway(name);
            YamlMap entry = remote.map(listed -> importRemote(listed, cluster, server))
                    .orElseGet(() -> newEntry(name, List.of()));
            if (remote.isEmpty() || name.equals(cluster) || !isDerived(remote.get(), entry, server)) {
                remote.filter(listed -> mayGetRepeatedUrls(listed, cluster, server))
                        .ifPresent(listed -> entry.computeIfAbsent("urls", key -> importUrls(listed)));
                entries.add(entry);
            }
        }
        return entries;
    }

    /**
     * The compiler would repeat addresses for the first election, which is over in a cluster that runs. Its servers
     * cannot reload other URLs, so they keep theirs.
     */
    private boolean mayGetRepeatedUrls(RemoteGateway remote, String cluster, ServerConf server) {
        if (server.isReported()
                || remote.name().equals(cluster)
                || remote.knownUrls().isEmpty()
                || findUrlsVariable(remote, server) != null) {
            return false;
        }
        List<RemoteGateway> others = server.gateways().stream()
                .filter(other -> !other.name().equals(cluster))
                .toList();
        int listed = server.routes().size()
                + others.stream().mapToInt(other -> other.urls().size()).sum();
        long external = others.stream()
                .filter(other -> !clusters.containsKey(other.name()))
                .count();
        int servers = clusters.values().stream().mapToInt(List::size).sum();
        return FirstElection.expectedPeers(listed) < election.safeAddresses(servers, (int) external);
    }

    private static YamlMap newEntry(String name, List<String> hosts) {
        var entry = new YamlMap().add("name", name);
        entry.put("hosts", hosts);
        return entry;
    }

    private YamlMap importRemote(RemoteGateway remote, String cluster, ServerConf server) {
        List<String> hosts =
                ServerConf.addressesOf(remote.knownUrls()).stream().distinct().toList();
        // Servers report their URLs in any order.
        YamlMap entry = newEntry(
                remote.name(), server.isReported() ? hosts.stream().sorted().toList() : hosts);
        String variable = findUrlsVariable(remote, server);
        if (!hasGeneratedUrls(remote, variable) || (hosts.isEmpty() && !isOtherMember(remote, cluster))) {
            entry.put("urls", importUrls(remote));
        } else if (variable != null) {
            urlListsByCluster
                    .computeIfAbsent(cluster, absent -> new TreeSet<>())
                    .add(remote.name());
        }
        // A remote inherits the TLS settings of the listener, but a reload compares their timeouts.
        boolean inheritsTls =
                remote.tls().equals(server.settings().block("gateway").block("tls"))
                        && !remote.tls().containsKey("timeout");
        return entry.add("tls", inheritsTls ? null : tlsImporter.importBlock(remote.tls(), server, "gateway"));
    }

    private boolean isOtherMember(RemoteGateway remote, String cluster) {
        return clusters.containsKey(remote.name()) && !remote.name().equals(cluster);
    }

    /** Returns the variable from which a compiled configuration reads the URLs by default; null if it lists them. */
    private @Nullable String findUrlsVariable(RemoteGateway remote, ServerConf server) {
        return ServerImporter.findPasswordVariable(settingsOf(server), "gateway")
                .map(password -> RouteAuthorization.nameGatewayVariable(password, remote.name()))
                .orElse(null);
    }

    private static boolean hasGeneratedUrls(RemoteGateway remote, @Nullable String variable) {
        if (remote.variable() != null) {
            return remote.variable().equals(variable);
        }
        Predicate<String> isGenerated = variable == null
                ? url -> url.equals("nats://" + ServerConf.addressOf(url))
                : url -> !UrlCredentials.of(url).isEmpty();
        return remote.urls().stream().allMatch(url -> url instanceof String text && isGenerated.test(text));
    }

    private Object importUrls(RemoteGateway remote) {
        if (remote.variable() != null) {
            return secrets.registerVariable(
                    new UnresolvedVariable(remote.variable()), remote.location(), remote.name(), "urls");
        }
        return extraSettings.convertList(
                remote.urls(),
                SettingKey.ROOT.child("gateway").child("gateways").child("urls"),
                remote.name(),
                remote.location());
    }

    /** Returns whether the compiler derives this entry for another cluster. */
    private boolean isDerived(RemoteGateway remote, YamlMap entry, ServerConf server) {
        List<ServerConf> members = clusters.get(remote.name());
        if (members == null || entry.containsKey("urls") || entry.containsKey("tls")) {
            return false;
        }
        List<String> derived = members.stream().map(this::gatewayAddress).toList();
        List<String> listed = ServerConf.addressesOf(remote.knownUrls());
        // A server also reports the addresses that it has discovered.
        return listed.isEmpty() || (server.isReported() ? listed.containsAll(derived) : listed.equals(derived));
    }

    private String gatewayAddress(ServerConf server) {
        Long port = ServerConf.listenPort(server.settings().block("gateway"));
        return new HostPort(String.valueOf(settingsOf(server).get("host")), port == null ? 0 : port.intValue())
                .toString();
    }

    private YamlMap settingsOf(ServerConf server) {
        return Objects.requireNonNull(settingsByServer.get(server.name()));
    }
}
