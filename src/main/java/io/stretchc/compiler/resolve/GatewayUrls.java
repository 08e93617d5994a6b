package io.stretchc.compiler.resolve;

import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The URLs that a server lists for its gateways, without scheme and credentials. A load balancer counts as one peer in
 * the {@link FirstElection}, so new clusters that cannot reach each other yet could each elect a meta leader, and one
 * would later lose its streams. As far as needed to prevent that, addresses are listed again with a path, as in {@code
 * lb:7222/2}. nats-server drops equal URLs, and ignores paths when it connects or reports them (2.9 to 2.15).
 */
public final class GatewayUrls {
    private static final Pattern REPETITION = Pattern.compile("(?<!/)/\\d+$");

    private final Map<String, List<String>> urlsByCluster = new LinkedHashMap<>();
    private final int declaredUrls;
    private final List<GatewaySpec.Remote> remotes;
    private final int safeAddresses;

    public GatewayUrls(ClusterModel cluster, ServerModel server) {
        remotes = cluster.gatewaysOf(server).stream()
                .filter(remote -> !remote.name().equals(server.cluster()))
                .toList();
        int declared = 0;
        for (GatewaySpec.Remote remote : remotes) {
            if (remote.urls() instanceof Setting.Sequence urls) {
                declared += urls.items().size();
            } else {
                urlsByCluster.put(remote.name(), new ArrayList<>(remote.hosts()));
            }
        }
        declaredUrls = declared;
        int externalClusters = (int) remotes.stream()
                .filter(remote -> !cluster.clusterNames().contains(remote.name()))
                .count();
        int safe = new FirstElection(cluster.version())
                .safeAddresses(cluster.voters().size(), externalClusters);
        safeAddresses = safe;
        int missing =
                safe - FirstElection.expectedPeers(cluster.routesOf(server).size() + count());
        for (int round = 0; round < safe && missing > 0; round++) {
            for (GatewaySpec.Remote remote : remotes) {
                if (missing > 0 && canRepeat(cluster, remote)) {
                    repeat(remote);
                    missing--;
                }
            }
        }
    }

    /** Declared {@code urls} stay as they are. No cluster of the topology gets more URLs than it has peers. */
    private boolean canRepeat(ClusterModel cluster, GatewaySpec.Remote remote) {
        if (remote.urls() != null || remote.hosts().isEmpty()) {
            return false;
        }
        List<ServerModel> servers = cluster.serversOfCluster(remote.name());
        boolean isDerived = cluster.memberClusters().stream()
                .anyMatch(member -> member.gateways().stream()
                        .map(HostPort::toString)
                        .toList()
                        .equals(remote.hosts()));
        return servers.isEmpty()
                || (!isDerived
                        && of(remote).size()
                                < servers.stream().filter(ServerModel::votes).count());
    }

    private void repeat(GatewaySpec.Remote remote) {
        List<String> urls = urlsByCluster.computeIfAbsent(remote.name(), name -> new ArrayList<>());
        int hosts = remote.hosts().size();
        urls.add(remote.hosts().get(urls.size() % hosts) + "/" + (urls.size() / hosts + 1));
    }

    /** Returns the URLs of one of the server's gateways. */
    public List<String> of(GatewaySpec.Remote remote) {
        return List.copyOf(urlsByCluster.getOrDefault(remote.name(), remote.hosts()));
    }

    /** Counts the URLs that lead to other clusters. */
    public int count() {
        return declaredUrls
                + urlsByCluster.values().stream().mapToInt(List::size).sum();
    }

    /** Returns the number of routes and URLs with which the server elects no leader apart from the other clusters. */
    int safeAddresses() {
        return safeAddresses;
    }

    /** Returns the host of each counted URL that needs a DNS record. The {@code hosts} stand for a URL in a variable. */
    List<String> hostNames() {
        var names = new ArrayList<String>();
        for (GatewaySpec.Remote remote : remotes) {
            if (remote.urls() instanceof Setting.Sequence urls) {
                urls.items().forEach(url -> findName(url, remote).ifPresent(names::add));
            } else {
                of(remote).forEach(url -> findName(url).ifPresent(names::add));
            }
        }
        return names;
    }

    private static Optional<String> findName(Setting url, GatewaySpec.Remote remote) {
        if (url instanceof Setting.Text text) {
            return findName(text.value());
        }
        return remote.hosts().isEmpty()
                ? Optional.of(remote.name())
                : remote.hosts().stream()
                        .flatMap(host -> findName(host).stream())
                        .findFirst();
    }

    private static Optional<String> findName(String url) {
        String address = withoutRepetition(url).replaceFirst("^(.*@|\\w+://)", "");
        return Optional.of(HostPort.parseHost(address))
                .filter(host -> !HostPort.isIpAddress(host) && !HostPort.isLoopback(host));
    }

    /** Returns the addresses that are listed more than once. */
    public List<String> repeatedAddresses() {
        return urlsByCluster.values().stream()
                .flatMap(List::stream)
                .filter(REPETITION.asPredicate())
                .map(GatewayUrls::withoutRepetition)
                .distinct()
                .toList();
    }

    /** Removes the path that tells a repeated URL from the first. */
    public static String withoutRepetition(String url) {
        return REPETITION.matcher(url).replaceFirst("");
    }
}
