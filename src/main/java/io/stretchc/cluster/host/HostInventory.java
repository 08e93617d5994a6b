package io.stretchc.cluster.host;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The hosts of a cluster, by name. Nothing is known about an unreachable host: it may run servers, and hold data.
 *
 * @param unreachable why each of the other hosts could not be inspected
 */
public record HostInventory(SortedMap<String, HostState> hosts, SortedMap<String, String> unreachable) {
    public boolean isInspected(String host) {
        return hosts.containsKey(host);
    }

    public Stream<InstalledServer> servers() {
        return hosts.values().stream().flatMap(host -> host.servers().stream());
    }

    public Optional<InstalledServer> find(ServerLocation location) {
        return servers()
                .filter(server -> server.location().isSameInstance(location))
                .findFirst();
    }

    public boolean isInState(ServerLocation location, InstalledServer.State state) {
        return find(location).filter(server -> server.state() == state).isPresent();
    }

    /** Returns the store of a server if its host was inspected and it holds data. */
    public Optional<StoreDirectory> findData(ServerLocation location) {
        return Optional.ofNullable(hosts.get(location.host()))
                .map(host -> host.stores().get(location.instance()))
                .filter(StoreDirectory::hasData);
    }

    /** Returns the number of the latest failover that any inspected host knows of; 0 if there was none. */
    public long epoch() {
        Stream<Long> losses = hosts.values().stream().flatMap(host -> host.lossEpochs().values().stream());
        return Stream.concat(losses, servers().map(InstalledServer::epoch)).reduce(0L, Math::max);
    }

    /**
     * Returns whether a server was declared lost after {@code apply} last started it. Its own host was usually down at
     * that time, so the record is on the surviving hosts.
     */
    public boolean isLost(ServerLocation location) {
        long startEpoch = find(location).map(InstalledServer::epoch).orElse(0L);
        return lossEpoch(location) > startEpoch;
    }

    /** Returns the epoch in which a server was last declared lost, even if it has started since; 0 if it never was. */
    public long lossEpoch(ServerLocation location) {
        return hosts.values().stream()
                .mapToLong(host -> host.lossEpochs().getOrDefault(location.instance(), 0L))
                .reduce(0, Math::max);
    }

    /** Returns the servers that were declared lost, and that run or still try to start when their hosts boot. */
    public List<ServerLocation> findUnfencedLostServers() {
        return servers()
                .filter(InstalledServer::isInService)
                .map(InstalledServer::location)
                .filter(this::isLost)
                .toList();
    }
}
