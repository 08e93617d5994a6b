package io.stretchc.cluster.host;

import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the hosts of a cluster keep besides the data of its servers. It is apart from the {@link HostInventory}, because
 * its time grows with the stored files, and a failover must not wait for that.
 *
 * @param uninspected why the stores of each of the other hosts are unknown
 */
public record StoreInventory(
        List<StoreVolume> volumes, List<KeptStore> keptStores, SortedMap<String, String> uninspected) {
    /** The inventory of a command that does not reach the hosts, such as one that reads a snapshot. */
    public static final StoreInventory NONE = new StoreInventory(List.of(), List.of(), new TreeMap<>());

    public List<StoreVolume> volumesAtRisk() {
        return volumes.stream().filter(StoreVolume::mayFill).toList();
    }

    public Optional<StoreVolume> findVolume(ServerLocation server) {
        return volumes.stream()
                .filter(volume -> volume.servers().stream().anyMatch(server::isSameInstance))
                .findFirst();
    }

    /** Returns the value of {@code --prune} that frees the volumes at risk; empty if no plan can. */
    public Optional<String> findPruneArgument() {
        String servers = keptStores.stream()
                .filter(KeptStore::isDeletable)
                .map(KeptStore::server)
                .filter(server ->
                        findVolume(server).filter(StoreVolume::mayFill).isPresent())
                .map(ServerLocation::instance)
                .distinct()
                .collect(Collectors.joining(","));
        return servers.isEmpty() ? Optional.empty() : Optional.of(servers);
    }

    /** Says which hosts were not inspected, and why; empty if all were. */
    public Optional<String> describeGaps() {
        if (uninspected.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Messages.format(
                "Store backups and old stores are unknown on %s. %s",
                List.copyOf(uninspected.keySet()), uninspected.get(uninspected.firstKey())));
    }
}
