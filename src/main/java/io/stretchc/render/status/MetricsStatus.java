package io.stretchc.render.status;

import static io.stretchc.render.status.Exposition.oneIf;

import io.stretchc.change.survival.FaultTolerance;
import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.cluster.host.StoreVolume;
import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.OriginProgress;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.ServerState.RoundTrip;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.report.AccountStatus;
import io.stretchc.cluster.status.report.ClusterState;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.cluster.status.report.CopyStatus;
import io.stretchc.cluster.status.report.MetaStatus;
import io.stretchc.cluster.status.report.ServerStatus;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.status.Exposition.Gauge;
import io.stretchc.render.status.Exposition.Label;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Renders the status of a cluster as OpenMetrics. All metrics are gauges, and no sample has a timestamp. That keeps the
 * text valid in the older Prometheus format too, which is the only one that the node exporter reads from files.
 */
public final class MetricsStatus {
    private final Exposition exposition;
    private final String cluster;

    MetricsStatus(Exposition exposition, String cluster) {
        this.exposition = exposition;
        this.cluster = cluster;
    }

    /**
     * Renders all metrics.
     *
     * @param backedUpUntil for each stream, the time up to which a backup has its messages; empty without
     *     {@code --backups}
     * @param observedAt when the cluster was observed, or null if that is unknown, as for a snapshot file
     */
    public static String render(
            ClusterStatus status,
            FaultTolerance faultTolerance,
            SortedMap<StreamId, Instant> backedUpUntil,
            @Nullable Instant observedAt) {
        var exposition = new Exposition();
        var metrics = new MetricsStatus(exposition, status.cluster());
        if (observedAt != null) {
            metrics.addObservationTime(observedAt);
        }
        metrics.addCluster(status, faultTolerance);
        metrics.addBackupTimes(backedUpUntil);
        return exposition.render();
    }

    void addObservationTime(Instant observedAt) {
        beginGauge("last_look_timestamp_seconds", "Unix time of the last successful status check.")
                .addSample(observedAt.getEpochSecond());
    }

    void addCluster(ClusterStatus status, FaultTolerance faultTolerance) {
        addClusterState(status.state());
        addMetaGroup(status.meta());
        addServers(status.servers().stream()
                .filter(server -> server.role() == Role.SERVER)
                .toList());
        addRoundTripTimes(status.servers());
        beginGauge("streams", "Number of streams found.").addSample(status.streams());
        addAccounts(status.accounts());
        addCopies(status.copies());
        addProblemCounts(status);
        addFaultTolerance(faultTolerance);
        addStores(status.stores());
    }

    /** Adds what is known of a cluster of which no server is reachable. */
    void addUnreachableServers(SiteName site, List<ServerName> servers) {
        for (Gauge gauge : List.of(serverUpGauge(), serverCutOffGauge())) {
            servers.forEach(
                    server -> gauge.addSample(0, new Label("site", site.text()), new Label("server", server.text())));
        }
    }

    private Gauge serverUpGauge() {
        return beginGauge("server_up", "1 if the server is reachable, or sends heartbeats to the meta leader.");
    }

    private Gauge serverCutOffGauge() {
        return beginGauge(
                "server_cut_off", "1 if the server is partitioned: running, but not reachable through the cluster.");
    }

    private void addClusterState(ClusterState current) {
        Gauge gauge = beginGauge("cluster_state", "1 for the current cluster state, 0 for all other states.");
        for (ClusterState state : ClusterState.values()) {
            gauge.addSample(oneIf(state == current), new Label("state", JsonResult.word(state)));
        }
    }

    private void addMetaGroup(MetaStatus meta) {
        if (meta.size() == 0) {
            return;
        }
        beginGauge("meta_members", "Number of peers in the meta group.").addSample(meta.size());
        beginGauge(
                        "meta_quorum_margin",
                        "Number of additional peers that the meta group can lose. Negative if it has no quorum.")
                .addSample(meta.liveMembers() - meta.quorum());
        beginGauge(
                        "meta_rescue",
                        "1 while META.RESCUE lowers the quorum, which removes the protection against split-brain.")
                .addSample(oneIf(meta.rescue()));
    }

    private void addServers(List<ServerStatus> servers) {
        serverUpGauge().addServerSamples(servers, s -> oneIf(s.isReachable() || s.isPartiallyObserved()));
        serverCutOffGauge().addServerSamples(servers, s -> oneIf(s.isPartitioned()));
        beginGauge(
                        "server_jetstream_disabled",
                        "1 if the server is up with JetStream disabled, for example because of a full disk.")
                .addServerSamples(servers, s -> oneIf(s.jetstream() == JetStream.DISABLED));
        beginGauge("server_meta_leader", "1 if the server is the meta leader.")
                .addServerSamples(servers, s -> oneIf(s.metaLeader()));
        beginGauge(
                        "server_slow_links",
                        "Number of routes and gateways closed as slow consumers since the server started.")
                .addServerSamples(
                        servers, s -> s.observed() == null ? 0 : s.observed().slowLinkCount());
        List<ServerStatus> withStartTime =
                servers.stream().filter(s -> s.started() != null).toList();
        beginGauge("server_start_time_seconds", "Unix time at which the server started.")
                .addServerSamples(
                        withStartTime, s -> OffsetDateTime.parse(s.started()).toEpochSecond());
    }

    private void addRoundTripTimes(List<ServerStatus> servers) {
        Gauge gauge = beginGauge("site_round_trip_seconds", "Round-trip time between two sites, on the fastest route.");
        findFastestRoutes(servers).forEach((sitePair, time) -> {
            String seconds = Exposition.formatSeconds(time);
            gauge.addSample(seconds, new Label("site", sitePair.get(0)), new Label("to", sitePair.get(1)));
        });
    }

    /** Returns the shortest round-trip time of any route between two sites, by the sorted pair of their names. */
    private static Map<List<String>, Duration> findFastestRoutes(List<ServerStatus> servers) {
        var siteByServer = new TreeMap<ServerName, String>();
        for (ServerStatus server : servers) {
            if (server.site() != null) {
                siteByServer.put(server.name(), server.site().text());
            }
        }
        var fastest = new TreeMap<List<String>, Duration>(Comparator.comparing(List::toString));
        for (ServerStatus server : servers) {
            String fromSite = siteByServer.get(server.name());
            for (RoundTrip route : server.roundTrips()) {
                String toSite = siteByServer.get(route.to());
                if (fromSite != null && toSite != null && !fromSite.equals(toSite)) {
                    List<String> sitePair = Stream.of(fromSite, toSite).sorted().toList();
                    fastest.merge(sitePair, route.time(), BinaryOperator.minBy(Comparator.<Duration>naturalOrder()));
                }
            }
        }
        return fastest;
    }

    private void addAccounts(List<AccountStatus> accounts) {
        if (accounts.isEmpty()) {
            return;
        }
        Gauge usable = beginGauge("account_usable", "In operator mode: 1 if clients can use the account's streams.");
        accounts.forEach(
                account -> usable.addSample(oneIf(account.status() == AccountState.Status.ACTIVE), labelsOf(account)));
        Gauge expiry = beginGauge("account_expiry_timestamp_seconds", "Unix time at which the account's JWT expires.");
        for (AccountStatus account : accounts) {
            if (account.expires() != null) {
                expiry.addSample(Instant.parse(account.expires()).getEpochSecond(), labelsOf(account));
            }
        }
    }

    private static Label[] labelsOf(AccountStatus account) {
        return new Label[] {new Label("account", account.id()), new Label("account_name", account.name())};
    }

    private void addCopies(List<CopyStatus> copies) {
        Gauge gauge = beginGauge("mirrors_and_sources", "Number of mirrors and sources in this state.");
        for (OriginProgress.State state : OriginProgress.State.values()) {
            gauge.addSample(
                    copies.stream().filter(copy -> copy.state() == state).count(),
                    new Label("state", JsonResult.word(state)));
        }
    }

    private void addProblemCounts(ClusterStatus status) {
        Gauge streams = beginGauge("streams_in_trouble", "Number of streams with this problem.");
        for (ProblemKind kind : ProblemKind.values()) {
            if (!kind.isClusterScoped()) {
                streams.addSample(
                        Problem.countStreams(status.streamProblems(), problem -> problem.kind() == kind),
                        new Label("trouble", JsonResult.word(kind)));
            }
        }
        Gauge servers = beginGauge("servers_in_trouble", "Number of servers with this problem.");
        for (ProblemKind kind : ProblemKind.values()) {
            if (kind.isClusterScoped()) {
                // A problem that names no server counts as one, so that its alert fires.
                long count = Math.max(
                        Problem.affectedServers(status.clusterProblems(), kind).size(),
                        oneIf(Problem.containsKind(status.clusterProblems(), kind)));
                servers.addSample(count, new Label("trouble", JsonResult.word(kind)));
            }
        }
    }

    private void addFaultTolerance(FaultTolerance faultTolerance) {
        if (faultTolerance.streams().isPresent()) {
            beginGauge(
                            "stream_quorum_margin",
                            "Lowest fault tolerance of any replicated stream. Negative if a stream has no quorum.")
                    .addSample(faultTolerance.streams().getAsInt());
        }
        Gauge gauge = beginGauge(
                "site_loss_survivable",
                "1 if every replicated Raft group would keep its quorum after the loss of this site.");
        faultTolerance
                .sites()
                .forEach((site, survives) -> gauge.addSample(oneIf(survives), new Label("site", site.text())));
    }

    private void addStores(StoreInventory stores) {
        if (stores.equals(StoreInventory.NONE)) {
            return;
        }
        beginGauge(
                        "hosts_with_unknown_stores",
                        "Number of hosts whose store backups and old stores could not be listed.")
                .addSample(stores.uninspected().size());
        for (StoreVolume volume : stores.volumes()) {
            for (ServerLocation server : volume.servers()) {
                var host = new Label("host", server.host());
                var name = new Label("server", server.instance());
                beginGauge(
                                "store_volume_may_fill",
                                "1 if store backups and old stores take space that the server may need.")
                        .addSample(oneIf(volume.mayFill()), host, name);
                for (KeptStore.Kind kind : KeptStore.Kind.values()) {
                    long bytes = stores.keptStores().stream()
                            .filter(kept -> kept.server().equals(server) && kept.kind() == kind)
                            .mapToLong(KeptStore::bytes)
                            .sum();
                    beginGauge("kept_store_bytes", "Size of the server's store backups, old stores or unused store.")
                            .addSample(bytes, host, name, new Label("kind", JsonResult.word(kind)));
                }
            }
        }
    }

    void addBackupTimes(SortedMap<StreamId, Instant> backedUpUntil) {
        if (backedUpUntil.isEmpty()) {
            return;
        }
        Gauge gauge = beginGauge(
                "stream_saved_timestamp_seconds",
                "With --backups: Unix time up to which the stream is backed up, or 0 if it has no backup.");
        backedUpUntil.forEach((stream, time) -> gauge.addSample(
                time.getEpochSecond(), new Label("account", stream.account()), new Label("stream", stream.name())));
    }

    private Gauge beginGauge(String shortName, String help) {
        return exposition.gauge(cluster, shortName, help);
    }
}
