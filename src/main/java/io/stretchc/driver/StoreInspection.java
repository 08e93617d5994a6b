package io.stretchc.driver;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.cluster.host.StoreVolume;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.membership.StoreUse;
import io.stretchc.driver.KeptStoreFiles.Directory;
import io.stretchc.driver.KeptStoreFiles.Measurement;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Measures the stores of some hosts at the same time, for all drivers that reach their files. */
public record StoreInspection(ServerStore.Finder finder, StoreUse use, Scope scope) {
    /** The prefixes of the directories that stretchc creates in a store. */
    static final List<String> KEPT_PREFIXES = List.of(KeptStore.BACKUP_PREFIX, KeptStore.SET_ASIDE_PREFIX);

    private static final int MAX_PARALLEL_HOSTS = 32;

    /** What is measured. */
    public enum Scope {
        /** Takes the same time for a store of any size. */
        VOLUMES,
        BACKUPS_AND_OLD_STORES,
        /** Also measures the stores that no server uses. */
        ALL
    }

    /**
     * A store, which generations of a server may share.
     *
     * @param server the first of them, so that the names of its directories do not depend on the cluster
     * @param user the one that uses it, or else the first
     */
    private record MeasuredStore(ServerLocation server, ServerLocation user, Measurement measurement) {}

    /** Inspects each of the hosts for at most its time. */
    public StoreInventory inspect(SortedMap<String, Duration> timeouts, Clock clock) {
        var volumes = new ArrayList<StoreVolume>();
        var kept = new ArrayList<KeptStore>();
        var uninspected = new TreeMap<String, String>();
        ExecutorService threads = Threads.pool("stores", MAX_PARALLEL_HOSTS);
        try {
            Instant start = clock.now();
            var results = new TreeMap<String, Future<List<MeasuredStore>>>();
            timeouts.keySet().forEach(host -> results.put(host, threads.submit(() -> measure(host))));
            results.forEach((host, result) -> {
                try {
                    Instant deadline = start.plus(Objects.requireNonNull(timeouts.get(host)));
                    List<MeasuredStore> stores = await(result, Duration.between(clock.now(), deadline));
                    Grouping.byKey(stores, store -> store.measurement().volume())
                            .forEach(onVolume -> volumes.add(toVolume(onVolume)));
                    stores.forEach(store -> kept.addAll(toKeptStores(store)));
                } catch (HostException e) {
                    uninspected.put(host, e.getMessage());
                }
            });
        } finally {
            threads.shutdownNow();
        }
        return new StoreInventory(volumes, kept, uninspected);
    }

    private static <T> T await(Future<T> result, Duration timeout) throws HostException {
        try {
            return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new HostException("The inspection timed out.");
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(new HostException("Interrupted."));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof HostException failure) {
                throw failure;
            }
            throw new IllegalStateException("the inspection of stores failed", e.getCause());
        }
    }

    private List<MeasuredStore> measure(String host) throws HostException {
        var measured = new ArrayList<MeasuredStore>();
        for (List<ServerStore> sharing : Grouping.byKey(finder.findStores(host), ServerStore::path)) {
            ServerStore store = sharing.stream()
                    .filter(candidate -> !use.isUnused(candidate.server()))
                    .findFirst()
                    .orElse(sharing.get(0));
            Optional<Measurement> measurement = store.files().measure(choosePrefixes(store.server()));
            if (measurement.isEmpty() && use.findUsage(store.server()).isPresent()) {
                throw new HostException(Messages.format(
                        "The store of %s is not in %s.",
                        store.server().describe(), Messages.escapeControls(store.path())));
            }
            measurement.ifPresent(
                    found -> measured.add(new MeasuredStore(sharing.get(0).server(), store.server(), found)));
        }
        return measured;
    }

    private List<String> choosePrefixes(ServerLocation server) {
        if (scope == Scope.ALL && use.isUnused(server)) {
            return Stream.concat(KEPT_PREFIXES.stream(), Stream.of(StoreFiles.DATA_DIRECTORY))
                    .toList();
        }
        return scope == Scope.VOLUMES ? List.of() : KEPT_PREFIXES;
    }

    private StoreVolume toVolume(List<MeasuredStore> stores) {
        List<ServerLocation> servers = stores.stream()
                .flatMap(store -> Stream.of(store.server(), store.user()))
                .distinct()
                .toList();
        List<ServerState.Usage> usages = servers.stream()
                .flatMap(server -> use.findUsage(server).stream())
                .toList();
        List<Directory> directories = stores.stream()
                .flatMap(store -> store.measurement().directories().stream())
                .filter(Directory::isOnVolume)
                .toList();
        Measurement volume = stores.get(0).measurement();
        return new StoreVolume(
                servers,
                volume.totalBytes(),
                volume.freeBytes(),
                usages.stream().mapToLong(ServerState.Usage::storage).sum(),
                usages.stream().mapToLong(ServerState.Usage::storageLimit).sum(),
                directories.stream().mapToLong(Directory::bytes).sum(),
                directories.stream().mapToLong(Directory::linkedBytes).sum());
    }

    private static List<KeptStore> toKeptStores(MeasuredStore store) {
        return store.measurement().directories().stream()
                .map(found -> new KeptStore(
                        store.server(), found.name(), found.path(), found.bytes(), found.modifiedEpochSecond()))
                .filter(kept -> kept.kind() != KeptStore.Kind.UNUSED_STORE || kept.bytes() > 0)
                .toList();
    }
}
