package io.stretchc.recovery.plan.hosts;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.Topologies;
import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.HostState;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.InstalledServer.State;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreDirectory;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds the state of six hosts, each of which has the name of its server. All begin inspected and empty. */
final class Inventories {
    static final String TEXT = """
            format: 1
            cluster: { name: STRETCH, server_version: 2.12.15 }
            defaults: { store_dir: "/data/{server}" }
            sites:
              - name: us
                servers:
                  - { name: us_1, host: us_1 }
                  - { name: us_2, host: us_2 }
                  - { name: us_3, host: us_3 }
              - name: emea
                servers:
                  - { name: emea_1, host: emea_1 }
                  - { name: emea_2, host: emea_2 }
                  - { name: emea_3, host: emea_3 }
            accounts:
              - name: SYS
                system: true
                users: [{ user: admin, password: { env: NATS_ADMIN } }]
              - name: APP
                users: [{ user: app, password: { env: NATS_APP } }]
            streams:
              - { name: foo, account: APP, subjects: ["foo.>"], replicas: 3 }
            lifecycle: { kind: ssh, user: deploy }
            """;
    static final ResolvedTopology TOPOLOGY = Topologies.resolve(TEXT);
    static final List<String> US = List.of("us_1", "us_2", "us_3");
    static final List<String> EMEA = List.of("emea_1", "emea_2", "emea_3");
    static final List<String> ALL = Stream.concat(US.stream(), EMEA.stream()).toList();

    private final Map<String, InstalledServer> servers = new TreeMap<>();
    private final Set<String> withData = new TreeSet<>();
    private final Map<String, Long> lossEpochs = new TreeMap<>();
    private final SortedMap<String, String> unreachable = new TreeMap<>();

    static ServerLocation locationOf(String name) {
        return new ServerLocation(new ServerName(name), Role.SERVER, name);
    }

    static List<ServerLocation> locationsOf(List<String> names) {
        return names.stream().map(Inventories::locationOf).toList();
    }

    /** Returns hosts whose servers were running until the power failed. */
    static Inventories afterPowerFailure() {
        return new Inventories().install(ALL, State.INTERRUPTED, 0).withData(ALL);
    }

    @CanIgnoreReturnValue
    Inventories install(List<String> names, State state, long epoch) {
        for (String name : names) {
            var site = new SiteName(US.contains(name) ? "us" : "emea");
            servers.put(name, new InstalledServer(locationOf(name), site, state, /* isManaged= */ true, epoch));
        }
        return this;
    }

    @CanIgnoreReturnValue
    Inventories withData(List<String> names) {
        withData.addAll(names);
        return this;
    }

    /** Records a loss on the hosts of emea, as a failover does. */
    @CanIgnoreReturnValue
    Inventories declareLost(List<String> names, long epoch) {
        names.forEach(name -> lossEpochs.put(name, epoch));
        return this;
    }

    @CanIgnoreReturnValue
    Inventories cutOff(List<String> hosts) {
        hosts.forEach(host -> unreachable.put(host, "Connection timed out."));
        return this;
    }

    HostInventory build() {
        var hosts = new TreeMap<String, HostState>();
        for (String host : ALL) {
            if (!unreachable.containsKey(host)) {
                var store =
                        new StoreDirectory("/data/" + host, withData.contains(host), "/data/" + host + "/set-aside.1");
                hosts.put(
                        host,
                        new HostState(
                                Stream.ofNullable(servers.get(host)).toList(),
                                Map.of(host, store),
                                EMEA.contains(host) ? lossEpochs : Map.of(),
                                Set.of()));
            }
        }
        return new HostInventory(hosts, unreachable);
    }
}
