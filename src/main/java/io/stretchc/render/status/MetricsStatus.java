package io.stretchc.render.status;

import io.stretchc.change.survival.FaultTolerance;
import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.OriginProgress;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.ServerState.RoundTrip;
import io.stretchc.cluster.status.AccountStatus;
import io.stretchc.cluster.status.ClusterState;
import io.stretchc.cluster.status.ClusterStatus;
import io.stretchc.cluster.status.CopyStatus;
import io.stretchc.cluster.status.MetaStatus;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.ServerStatus;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.TextLines;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Renders the status of a cluster as OpenMetrics. All metrics are gauges, and no sample has a timestamp. That keeps the
 * text valid in the older Prometheus format too, which is the only one that the node exporter reads from files.
 */
public final class MetricsStatus {
    private static final int NANOSECOND_DIGITS = 9;

    private final TextLines text = new TextLines();
    private final String cluster;

    private MetricsStatus(String cluster) {
        this.cluster = cluster;
    }

    private record Label(String name, String value) {
        String render() {
            return name + "=\""
                    + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
        }
    }

    /** A metric whose header is written. Its samples must be added before the next metric begins. */
    private final class Gauge {
        private final String name;

        private Gauge(String name) {
            this.name = name;
        }

        /** Adds a sample with the label of the cluster and the given ones. */
        void addSample(Object value, Label... labels) {
            String allLabels = Stream.concat(Stream.of(new Label("cluster", cluster)), Stream.of(labels))
                    .map(Label::render)
                    .collect(Collectors.joining(","));
            text.add(name + "{" + allLabels + "} " + value + "\n");
        }

        void addServerSamples(List<ServerStatus> servers, ToLongFunction<ServerStatus> value) {
            for (ServerStatus server : servers) {
                String site = server.site() == null ? "" : server.site().text();
                addSample(
                        value.applyAsLong(server),
                        new Label("site", site),
                        new Label("server", server.name().text()));
            }
        }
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
        var metrics = new MetricsStatus(status.cluster());
        if (observedAt != null) {
            metrics.beginGauge("last_look_timestamp_seconds", "Unix time of the last successful status check.")
                    .addSample(observedAt.getEpochSecond());
        }
        metrics.addClusterState(status.state());
        metrics.addMetaGroup(status.meta());
        metrics.addServers(status.servers().stream()
                .filter(server -> server.role() == Role.SERVER)
                .toList());
        metrics.addRoundTripTimes(status.servers());
        metrics.beginGauge("streams", "Number of streams found.").addSample(status.streams());
        metrics.addAccounts(status.accounts());
        metrics.addCopies(status.copies());
        metrics.addProblemCounts(status);
        metrics.addFaultTolerance(faultTolerance);
        metrics.addBackupTimes(backedUpUntil);
        return metrics.text.add("# EOF\n").toString();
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
        beginGauge("server_up", "1 if the server is reachable, or sends heartbeats to the meta leader.")
                .addServerSamples(servers, s -> oneIf(s.isReachable() || s.isPartiallyObserved()));
        beginGauge("server_cut_off", "1 if the server is partitioned: running, but not reachable through the cluster.")
                .addServerSamples(servers, s -> oneIf(s.isPartitioned()));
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
            String seconds = BigDecimal.valueOf(time.toNanos(), NANOSECOND_DIGITS)
                    .stripTrailingZeros()
                    .toPlainString();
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

    private void addBackupTimes(SortedMap<StreamId, Instant> backedUpUntil) {
        if (backedUpUntil.isEmpty()) {
            return;
        }
        Gauge gauge = beginGauge(
                "stream_saved_timestamp_seconds",
                "With --backups: Unix time up to which the stream is backed up, or 0 if it has no backup.");
        backedUpUntil.forEach((stream, time) -> gauge.addSample(
                time.getEpochSecond(), new Label("account", stream.account()), new Label("stream", stream.name())));
    }

    /** Writes the header of a metric. One whose name ends in {@code _seconds} declares that unit. */
    private Gauge beginGauge(String shortName, String help) {
        String name = "stretchc_" + shortName;
        text.addLine("# HELP %s %s", name, help).addLine("# TYPE %s gauge", name);
        if (name.endsWith("_seconds")) {
            text.addLine("# UNIT %s seconds", name);
        }
        return new Gauge(name);
    }

    private static long oneIf(boolean condition) {
        return condition ? 1 : 0;
    }
}
