package io.stretchc.application.session;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.membership.StoreUse;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.HostException;
import io.stretchc.driver.ServerStore;
import io.stretchc.driver.StoreInspection;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The stores of a live cluster, wherever its driver keeps them. */
public final class LiveStores {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Neither a failover nor the status of an outage may wait long for a host. */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(3);

    private final Console console;
    private final LiveTopology topology;

    /** The topology must have its hosts if the driver manages any. */
    public LiveStores(Console console, LiveTopology topology) {
        this.console = console;
        this.topology = topology;
    }

    /** Inspects the hosts, if there are any, for the duration of a function. */
    public static <T> T withHosts(
            Console console, LiveTopology topology, String file, Function<LiveTopology, T> function) {
        if (!LiveHosts.areUsedBy(topology)) {
            return function.apply(topology);
        }
        try (LiveHosts hosts = LiveHosts.inspectWithDerivedStandbys(console, topology.topology(), file)) {
            return function.apply(topology.withHosts(hosts));
        }
    }

    /** Returns whether the driver reaches the files of the servers, and so makes store backups itself. */
    public boolean areAccessible() {
        return topology.localCluster().isPresent()
                || lifecycle().managesHosts()
                || lifecycle().kind() == Lifecycle.Kind.PROCESS;
    }

    private Lifecycle lifecycle() {
        return topology.topology().source().lifecycle();
    }

    public ServerStore.Finder finder() {
        if (topology.hosts().isPresent()) {
            return topology.hosts().get().hosts();
        }
        List<ServerStore> stores = findLocalStores();
        return host -> {
            if (stores.isEmpty()) {
                throw new HostException("Only the `ssh`, `kubernetes` and `process` drivers can list them.");
            }
            return stores.stream()
                    .filter(store -> store.server().host().equals(host))
                    .toList();
        };
    }

    /** Measures the stores of all hosts. */
    public StoreInventory inspect(ClusterSnapshot snapshot, StoreInspection.Scope scope) {
        return inspect(findServers(), snapshot, scope);
    }

    /** Measures the stores on the hosts of these servers. */
    public StoreInventory inspect(List<ServerLocation> servers, ClusterSnapshot snapshot, StoreInspection.Scope scope) {
        StoreUse use = useIn(snapshot);
        var timeouts = new TreeMap<String, Duration>();
        for (ServerLocation server : servers) {
            boolean mayBeDown =
                    !snapshot.servers().isEmpty() && use.findUsage(server).isEmpty();
            timeouts.merge(
                    server.host(), mayBeDown ? SHORT_TIMEOUT : TIMEOUT, BinaryOperator.maxBy(Duration::compareTo));
        }
        console.showActivity("Measuring store backups and old stores");
        return new StoreInspection(finder(), use, scope).inspect(timeouts, console.clock());
    }

    /** Measures only the stores on the hosts of these running servers. */
    public StoreInventory inspectHostsOf(
            List<ServerName> servers, ClusterSnapshot snapshot, StoreInspection.Scope scope) {
        Duration timeout = scope == StoreInspection.Scope.VOLUMES ? SHORT_TIMEOUT : TIMEOUT;
        var timeouts = new TreeMap<String, Duration>();
        servers.forEach(name -> findRunning(name, snapshot).ifPresent(server -> timeouts.put(server.host(), timeout)));
        return new StoreInspection(finder(), useIn(snapshot), scope).inspect(timeouts, console.clock());
    }

    /** Finds the server, or the stand-in, that runs under a name. */
    private Optional<ServerLocation> findRunning(ServerName name, ClusterSnapshot snapshot) {
        return findServers().stream()
                .filter(server -> server.server().equals(name)
                        && useIn(snapshot).findUsage(server).isPresent())
                .findFirst();
    }

    private StoreUse useIn(ClusterSnapshot snapshot) {
        return new StoreUse(topology.topology().backbone(), snapshot);
    }

    /** Returns the servers and standby servers whose stores can be found. */
    public List<ServerLocation> findServers() {
        List<ServerStore> local = findLocalStores();
        if (!local.isEmpty()) {
            return local.stream().map(ServerStore::server).toList();
        }
        ResolvedTopology declared = topology.hosts().map(LiveHosts::topology).orElse(topology.topology());
        return declared.backbone().all().map(ServerLocation::of).toList();
    }

    private List<ServerStore> findLocalStores() {
        if (topology.localCluster().isPresent()) {
            LocalCluster lab = topology.localCluster().get();
            return lab.servers().stream()
                    .filter(server -> server.cluster().equals(lab.backboneName()))
                    .map(server -> ServerStore.onThisMachine(
                            new ServerLocation(server.name(), server.role(), server.host()), server.store()))
                    .toList();
        }
        if (lifecycle().kind() != Lifecycle.Kind.PROCESS) {
            return List.of();
        }
        return LiveHosts.withDerivedStandbys(topology.topology())
                .backbone()
                .all()
                .flatMap(server -> Stream.concat(
                        Stream.of(ServerStore.onThisMachine(ServerLocation.of(server), Path.of(server.storeDir()))),
                        findEarlierGenerations(server)))
                .toList();
    }

    /** The path of a store usually has the name of its server, so each generation leaves one behind. */
    private Stream<ServerStore> findEarlierGenerations(ServerModel server) {
        String name = server.name().text();
        int position = server.storeDir().lastIndexOf(name);
        if (server.role() != Role.SERVER || position < 0) {
            return Stream.empty();
        }
        String before = server.storeDir().substring(0, position);
        String after = server.storeDir().substring(position + name.length());
        return topology.topology().source().sites().stream()
                .flatMap(site -> site.servers().stream())
                .filter(spec -> spec.nameForGeneration(spec.generation()).equals(server.name()))
                .flatMap(spec -> IntStream.range(0, spec.generation()).mapToObj(spec::nameForGeneration))
                .map(earlier -> ServerStore.onThisMachine(
                        new ServerLocation(earlier, Role.SERVER, server.host()),
                        Path.of(before + earlier.text() + after)));
    }
}
