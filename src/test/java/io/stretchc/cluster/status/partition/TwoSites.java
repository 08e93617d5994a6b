package io.stretchc.cluster.status.partition;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds one partition of a cluster with five servers in site {@code a} and two in site {@code b}. */
final class TwoSites {
    static final ResolvedTopology TOPOLOGY = Topologies.resolve("""
            format: 1
            cluster: { name: C, server_version: "2.12.15", unique_tag: "unique:" }
            defaults: { store_dir: "/data/{server}" }
            sites:
              - name: a
                dc: a
                replacements: 1
                servers:
                  - { name: a1, host: ha1 }
                  - { name: a2, host: ha2 }
                  - { name: a3, host: ha3 }
                  - { name: a4, host: ha4 }
                  - { name: a5, host: ha5 }
              - name: b
                dc: b
                servers: [{ name: b1, host: hb1 }, { name: b2, host: hb2 }]
            accounts:
              - { name: SYS, system: true, users: [{ user: admin, password: { env: PASSWORD } }] }
              - { name: APP }
            """);

    /** When the server that is to start went down. */
    static final Instant OUTAGE = Instant.parse("2026-01-01T12:00:00Z");

    private static final Instant EARLIER = OUTAGE.minusSeconds(3600);
    private static final Instant LATER = OUTAGE.plusSeconds(60);

    private final List<Running> processes = new ArrayList<>();
    private final List<StreamState> streams = new ArrayList<>();
    private List<String> members = List.of("a1", "a2", "a3", "a4", "a5", "b1", "b2");
    private @Nullable ServerName leader;
    private int loweredQuorum;

    private record Running(String name, List<String> tags, Instant started) {}

    private TwoSites() {}

    /** Servers that have been running since before the outage. */
    static TwoSites running(String... names) {
        var partition = new TwoSites();
        Stream.of(names).forEach(n -> partition.processes.add(new Running(n, declaredTags(n), EARLIER)));
        return partition;
    }

    static Survey survey(TwoSites... partitions) {
        return new Survey(TOPOLOGY, Stream.of(partitions).map(TwoSites::build).toList(), List.of());
    }

    static List<String> declaredTags(String name) {
        return TOPOLOGY.backbone()
                .all()
                .filter(s -> s.name().text().equals(name))
                .map(ServerModel::tags)
                .findFirst()
                .orElse(List.of());
    }

    static List<String> standbyTags(String name) {
        return List.of("unique:" + name, Tag.NO_STREAMS);
    }

    /** Servers that were started after the outage. */
    TwoSites restarted(String... names) {
        Stream.of(names).forEach(n -> processes.add(new Running(n, declaredTags(n), LATER)));
        return this;
    }

    /** Stand-ins or arbiters that a failover derived and started after the outage. */
    TwoSites standbys(String... names) {
        Stream.of(names).forEach(n -> processes.add(new Running(n, standbyTags(n), LATER)));
        return this;
    }

    TwoSites ledBy(String name) {
        leader = new ServerName(name);
        return this;
    }

    TwoSites members(String... names) {
        members = List.of(names);
        return this;
    }

    TwoSites rescued(int quorum) {
        loweredQuorum = quorum;
        return this;
    }

    /** A stream {@code APP/ORDERS} whose first replica claims to be its leader. */
    TwoSites orders(String... replicas) {
        List<StreamState.Replica> copies = Stream.of(replicas)
                .filter(r -> processes.stream().anyMatch(p -> p.name().equals(r)))
                .map(r -> new StreamState.Replica(new ServerName(r), 5, 50, 1, 5))
                .toList();
        var config = new StreamConfig(replicas.length, null, List.of(), List.of("orders"), "file", "limits", "{}");
        var live = new StreamState.Live(new ServerName(replicas[0]), copies);
        streams.add(new StreamState("APP", "ORDERS", config, group(List.of(replicas)), List.of(), live));
        return this;
    }

    private Partition build() {
        var live = new MetaGroup.Live(leader, Stream.ofNullable(leader).toList());
        var meta = new MetaGroup(members.size(), group(members), live);
        List<ServerState> servers = processes.stream().map(this::state).toList();
        return new Partition(new ClusterSnapshot("C", null, servers, meta, streams, List.of()));
    }

    private ServerState state(Running process) {
        var name = new ServerName(process.name());
        var view = new ServerState.MetaView(leader, members.size(), loweredQuorum, loweredQuorum > 0);
        String id = "N" + name + process.tags() + process.started();
        var live = new ServerState.Live(id, process.started().toString(), null, view, 0, 0);
        var version = new ServerVersion(2, 12, 15);
        return new ServerState(
                name, name.peerId(), version, "C", null, null, process.tags(), ServerState.JetStream.ENABLED, live);
    }

    private static List<Member> group(List<String> names) {
        return names.stream()
                .map(ServerName::new)
                .map(n -> new Member(n, n.peerId(), Member.Live.withoutLag(/* current= */ true)))
                .toList();
    }
}
