package io.stretchc.compiler.resolve;

import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.ServerName;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks the capacity that streams reserve in the file stores of servers. A stream with {@code max_bytes} reserves them
 * in full on each server with a replica, and a server with less free capacity gets no replica (seen on 2.10.27:
 * 500/10047). Like the meta leader, this class prefers the servers with the most free capacity. A server without {@code
 * max_file_store} counts as unlimited.
 */
public final class StoreCapacity {
    private final SortedMap<ServerName, Long> limits = new TreeMap<>();
    private final SortedMap<ServerName, Long> reserved = new TreeMap<>();

    public StoreCapacity(Collection<ServerModel> servers) {
        for (ServerModel server : servers) {
            long limit = Bytes.limitOrZero(server.limits().maxFileStore());
            if (limit > 0) {
                limits.putIfAbsent(server.name(), limit);
            }
        }
    }

    /** Replaces the declared limit with the one that a running server reports. */
    public void setLimit(ServerName server, long bytes) {
        limits.put(server, bytes);
    }

    /** A server whose store would be too small. */
    public record Shortage(ServerName server, long needed, long limit) {}

    /** Reserves bytes on a server that has a replica. */
    public void reserve(ServerName server, long bytes) {
        reserved.merge(server, bytes, StoreCapacity::saturatedSum);
    }

    /**
     * Chooses a server for each replica of a stream, and reserves the bytes on it.
     *
     * @param currentReplicas the servers that already hold a replica and its reservation; they are chosen first
     * @return the chosen servers that now exceed their limit
     */
    public List<Shortage> reserveReplicas(
            Collection<ServerName> candidates, int replicas, long bytes, Collection<ServerName> currentReplicas) {
        if (limits.isEmpty()) {
            return List.of();
        }
        Stream<ServerName> targets = candidates.stream();
        if (candidates.size() > replicas) {
            targets = targets.sorted(Comparator.comparing((ServerName s) -> !currentReplicas.contains(s))
                            .thenComparing(Comparator.comparing(this::freeBytes).reversed())
                            .thenComparing(s -> s))
                    .limit(replicas);
        }
        List<ServerName> chosen =
                targets.filter(s -> !currentReplicas.contains(s)).toList();
        chosen.forEach(s -> reserve(s, bytes));
        return chosen.stream()
                .filter(s -> freeBytes(s) < 0)
                .map(s -> new Shortage(s, reserved.getOrDefault(s, 0L), limits.getOrDefault(s, 0L)))
                .sorted(Comparator.comparing(Shortage::server))
                .toList();
    }

    public long freeBytes(ServerName server) {
        Long limit = limits.get(server);
        return limit == null ? Long.MAX_VALUE : limit - reserved.getOrDefault(server, 0L);
    }

    private static long saturatedSum(long a, long b) {
        return a > Long.MAX_VALUE - b ? Long.MAX_VALUE : a + b;
    }
}
