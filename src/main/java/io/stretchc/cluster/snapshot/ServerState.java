package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.Inline;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.json.Stored;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A server that responded over the system account, or that only sent its INFO greeting.
 *
 * @param peer its id in Raft groups, derived from its name
 * @param cluster the name of its cluster; empty for a standalone server
 * @param site its site in the topology; null without a topology, or if the topology does not declare the server
 * @param tags as nats-server reports them, in lower case
 */
public record ServerState(
        @JsonProperty("name") ServerName name,
        @JsonProperty("peer") String peer,
        @JsonProperty("version") ServerVersion version,
        @JsonProperty("cluster") String cluster,
        @JsonProperty("domain") @Nullable String domain,

        @JsonProperty("site") @Stored(isVolatile = true) @Nullable
        SiteName site,

        @JsonProperty("tags") List<String> tags,
        @JsonProperty("jetstream") JetStream jetstream,
        @JsonProperty("now") @Stored(isVolatile = true) Live live) {
    public ServerState {
        tags = List.copyOf(tags);
    }

    /**
     * Returns the tags without {@link Tag#NO_STREAMS}, which keeps new replicas away but does not misplace old ones.
     */
    public List<String> tagsWithoutNoStreams() {
        return tags.stream().filter(t -> !t.equals(Tag.NO_STREAMS)).toList();
    }

    public ServerState with(JetStream state, Live newLive) {
        return new ServerState(name, peer, version, cluster, domain, site, tags, state, newLive);
    }

    public ServerState withTags(List<String> others) {
        return new ServerState(name, peer, version, cluster, domain, site, others, jetstream, live);
    }

    public ServerState withHealth(ServerHealth health) {
        return with(jetstream, live.with(health));
    }

    /** Returns the errors of its health check; none if that has no result. */
    public List<ServerHealth.Failure> healthErrors() {
        return live.health() == null ? List.of() : live.health().errors();
    }

    /** Returns the errors of the replicas that have stopped on this server, and stay so until it restarts. */
    public List<ServerHealth.Failure> stoppedReplicas() {
        return healthErrors().stream().filter(ServerHealth.Failure::stopped).toList();
    }

    /** The percentage of a storage limit from which a server or account is nearly full. */
    public static final int NEARLY_FULL_PERCENT = 85;

    /** The values of a stream's {@code storage} setting. A server has a separate limit for each. */
    public static final List<String> STORAGE_TYPES = List.of("file", "memory");

    /** Returns how many routes and gateways the server has closed as slow consumers since it started. */
    public long slowLinkCount() {
        return live.links() == null ? 0 : live.links().slowLinkCount();
    }

    /** The state of JetStream on a server. */
    public enum JetStream {
        @JsonProperty("enabled")
        ENABLED,
        /** JetStream is not configured, or has shut down, as after the server's removal from the meta group. */
        @JsonProperty("disabled")
        DISABLED,
        /** The server did not respond to the JetStream request. */
        @JsonProperty("unknown")
        UNKNOWN
    }

    /** Returns whether the server started less than a minute ago, and so may still be joining its Raft groups. */
    public boolean hasJustStarted() {
        return uptime().filter(uptime -> uptime.toMinutes() == 0).isPresent();
    }

    /** Returns when it started, by its own clock; empty if it did not report that. */
    public Optional<Instant> startTime() {
        return Optional.ofNullable(live.started())
                .map(started -> OffsetDateTime.parse(started).toInstant());
    }

    /** Returns the time at which it replied, by its own clock; empty if it did not report that. */
    public Optional<Instant> time() {
        return Optional.ofNullable(live.links())
                .map(links -> OffsetDateTime.parse(links.serverTime()).toInstant());
    }

    /** Returns whether a file of that time is newer than its last reload. No reload would catch up with the future. */
    public boolean hasNotLoadedFileOf(Instant modified) {
        String loaded = live.configLoadTime();
        return loaded != null
                && time().filter(modified::isBefore).isPresent()
                && modified.isAfter(OffsetDateTime.parse(loaded).toInstant());
    }

    /** Returns how long the process had run when it replied, by its own clock; empty if it did not report that. */
    public Optional<Duration> uptime() {
        if (live.started() == null || live.links() == null) {
            return Optional.empty();
        }
        OffsetDateTime serverTime = OffsetDateTime.parse(live.links().serverTime());
        return Optional.of(Duration.between(OffsetDateTime.parse(live.started()), serverTime));
    }

    /**
     * The state of the running process.
     *
     * @param id the server id, which is new at each start
     * @param started the start time as RFC 3339; null if it was not reported
     * @param configDigest the digest of the running configuration, {@code sha256:...}; from nats-server 2.11 on
     * @param configLoadTime when the configuration was last loaded, as RFC 3339; null if VARZ was not requested
     * @param meta the meta group as this server sees it; reliable only if the server claims to be the leader
     * @param settings the reported settings, as JSON with the keys of a configuration file; null if VARZ was not
     *     requested
     * @param links its connections; null if it was not reached through the cluster
     * @param limits null if it reported none
     * @param health null if it was not requested
     * @param fingerprints its tags that are {@link Fingerprints}; null if the snapshot does not record them
     */
    public record Live(
            @JsonProperty("id") String id,
            @JsonProperty("started") @Nullable String started,
            @JsonProperty("config_digest") @Nullable String configDigest,
            @JsonProperty("configured") @Nullable String configLoadTime,
            @JsonProperty("meta") @Nullable MetaView meta,
            Usage usage,

            @JsonProperty("settings") @Stored(isRawJson = true) @Nullable
            String settings,

            @JsonProperty("links") @Nullable Links links,
            @JsonProperty("limits") @Nullable ServerLimits limits,
            @JsonProperty("health") @Nullable ServerHealth health,
            @JsonProperty("fingerprints") @Nullable List<String> fingerprints) {

        /** Creates the state of a server that has reported neither limits nor its health. */
        public Live(
                String id,
                @Nullable String started,
                @Nullable String configDigest,
                @Nullable String configLoadTime,
                @Nullable MetaView meta,
                Usage usage,
                @Nullable String settings,
                @Nullable Links links) {
            this(id, started, configDigest, configLoadTime, meta, usage, settings, links, null, null, null);
        }
        /** Creates the state of a server whose limits, settings and connections are unknown. */
        public Live(
                String id,
                @Nullable String started,
                @Nullable String configDigest,
                @Nullable MetaView meta,
                long storage,
                long memory) {
            this(id, started, configDigest, null, meta, new Usage(storage, memory, 0, 0), null, null);
        }

        public Live withLinks(Links newLinks) {
            return new Live(
                    id,
                    started,
                    configDigest,
                    configLoadTime,
                    meta,
                    usage,
                    settings,
                    newLinks,
                    null,
                    null,
                    fingerprints);
        }

        public Live with(MetaView view) {
            return new Live(
                    id,
                    started,
                    configDigest,
                    configLoadTime,
                    view,
                    usage,
                    settings,
                    links,
                    limits,
                    health,
                    fingerprints);
        }

        Live with(ServerHealth result) {
            return new Live(
                    id,
                    started,
                    configDigest,
                    configLoadTime,
                    meta,
                    usage,
                    settings,
                    links,
                    limits,
                    result,
                    fingerprints);
        }

        public Live with(Fingerprints reported) {
            return new Live(
                    id,
                    started,
                    configDigest,
                    configLoadTime,
                    meta,
                    usage,
                    settings,
                    links,
                    limits,
                    health,
                    reported.tags());
        }

        /** Returns whether the server was seen to run a file without fingerprints, and no other that differs. */
        public boolean lacksFingerprints(Fingerprints compiled) {
            return fingerprints != null
                    && !compiled.isEmpty()
                    && !loadedFiles().identify(compiled)
                    && loadedFiles().partsDifferingFrom(compiled).isEmpty();
        }

        /** Returns the fingerprints of the files that the server has loaded, as far as they are known. */
        public Fingerprints loadedFiles() {
            return fingerprints == null ? Fingerprints.NONE : new Fingerprints(fingerprints);
        }
    }

    /**
     * The JetStream storage of a server, in bytes.
     *
     * @param storage the file storage in use
     * @param memory the memory storage in use
     * @param storageLimit {@code max_file_store}; 0 if it was not reported
     * @param memoryLimit {@code max_memory_store}; 0 if it was not reported
     */
    @Inline
    public record Usage(
            @JsonProperty("storage") long storage,
            @JsonProperty("memory") long memory,

            @JsonProperty("storage_limit") @Stored(optional = true)
            long storageLimit,

            @JsonProperty("memory_limit") @Stored(optional = true)
            long memoryLimit) {
        public static final Usage NONE = new Usage(0, 0, 0, 0);

        /** Returns the percentage in use of {@code file} or {@code memory} storage; 0 if the limit is unknown. */
        public long percentUsed(String storageType) {
            return limit(storageType) > 0 ? Math.round(100.0 * used(storageType) / limit(storageType)) : 0;
        }

        /**
         * Returns whether a kind of storage is at its limit. The server then stores nothing more in it (2.10 to 2.15).
         */
        public boolean isFull(String storageType) {
            return limit(storageType) > 0 && used(storageType) >= limit(storageType);
        }

        public long used(String storageType) {
            return storageType.equals("memory") ? memory : storage;
        }

        public long limit(String storageType) {
            return storageType.equals("memory") ? memoryLimit : storageLimit;
        }
    }

    /**
     * The connections that a server reports.
     *
     * @param serverTime the server's clock at the time of the report, RFC 3339
     * @param routes the servers to which it has a route
     * @param gateways the clusters to which it has a gateway connection
     * @param leafNodes the servers that are connected to it as leaf nodes; null if unknown
     * @param certificateExpiry when the first of its certificates expires, RFC 3339; null if it has none, or if its
     *     version does not report that (before 2.11.12, 2.12.4 and 2.14.0)
     * @param slowLinkCount how many routes and gateways it has closed as slow consumers since it started
     * @param roundTrips the round-trip times of its routes; empty if ROUTEZ was not requested
     * @param certificates those that were read from its ports and files; empty if none was
     */
    public record Links(
            @JsonProperty("at") String serverTime,
            @JsonProperty("routes") List<String> routes,
            @JsonProperty("gateways") List<String> gateways,
            @JsonProperty("leafs") @Nullable List<String> leafNodes,
            @JsonProperty("certificate_ends") @Nullable String certificateExpiry,
            @JsonProperty("slow") @Stored(optional = true) long slowLinkCount,
            @JsonProperty("trips") @Stored(optional = true) List<RoundTrip> roundTrips,

            @JsonProperty("certificates") @Stored(optional = true)
            List<ObservedCertificate> certificates) {
        /** Creates the connections as the server alone reports them. */
        public Links(
                String serverTime,
                List<String> routes,
                List<String> gateways,
                @Nullable List<String> leafNodes,
                @Nullable String certificateExpiry,
                long slowLinkCount,
                List<RoundTrip> roundTrips) {
            this(serverTime, routes, gateways, leafNodes, certificateExpiry, slowLinkCount, roundTrips, List.of());
        }

        public Links withCertificates(List<ObservedCertificate> observed) {
            return new Links(
                    serverTime, routes, gateways, leafNodes, certificateExpiry, slowLinkCount, roundTrips, observed);
        }

        public Links {
            certificates = List.copyOf(certificates);
            roundTrips = List.copyOf(roundTrips);
            routes = List.copyOf(routes);
            gateways = List.copyOf(gateways);
            leafNodes = leafNodes == null ? null : List.copyOf(leafNodes);
        }
    }

    /** The round-trip time to another server. */
    public record RoundTrip(
            @JsonProperty("to") ServerName to,
            @JsonProperty("time_ns") Duration time) {}

    /**
     * The meta group as one server sees it. Followers on 2.10 to 2.14 name a dead leader for more than 20 s.
     *
     * @param leader null if the server knows none
     * @param clusterSize the number of members; 0 if it was not reported
     * @param quorumNeeded the quorum; 0 up to 2.14, which do not report it
     * @param rescue whether META.RESCUE has lowered the quorum, from 2.15 on
     * @param log the server's Raft log; null if RAFTZ was not requested, or did not respond
     * @param isLogSaved whether the server has stated that all entries of its log are in a Raft snapshot
     * @param lastSavedSecond the Unix time of its latest Raft snapshot, or 0 if it has written none since its start; null
     *     if its version does not report that, or its whole log is saved
     */
    public record MetaView(
            @JsonProperty("leader") @Nullable ServerName leader,
            @JsonProperty("cluster_size") int clusterSize,
            @JsonProperty("quorum_needed") int quorumNeeded,
            @JsonProperty("rescue") boolean rescue,
            @JsonProperty("log") @Nullable MetaLog log,

            @JsonProperty("log_saved") @Stored(optional = true)
            boolean isLogSaved,

            @JsonProperty("log_saved_at") @Stored(optional = true) @Nullable
            Long lastSavedSecond) {
        /** Creates the view of a server about whose log only RAFTZ has reported, if anything. */
        public MetaView(
                @Nullable ServerName leader, int clusterSize, int quorumNeeded, boolean rescue, @Nullable MetaLog log) {
            this(leader, clusterSize, quorumNeeded, rescue, log, /* isLogSaved= */ false, null);
        }

        /** Creates the view of a server that has saved its whole log. */
        public MetaView(@Nullable ServerName leader, int clusterSize, int quorumNeeded, boolean rescue) {
            this(leader, clusterSize, quorumNeeded, rescue, null, /* isLogSaved= */ true, null);
        }
    }

    /**
     * A server's Raft log of the meta group. Once a minute, the server writes a Raft snapshot and compacts the log.
     *
     * @param lastIndex the index of the last entry; 0 for a server that restarted with an empty store
     * @param entriesSinceSnapshot the number of applied entries that are not in a Raft snapshot yet
     */
    public record MetaLog(
            @JsonProperty("last") long lastIndex,
            @JsonProperty("unsaved") long entriesSinceSnapshot) {}

    /**
     * Returns whether the server sent its INFO greeting but was not reached through the cluster. Only the reply to a
     * ping contains the start time.
     */
    public boolean isGreetingOnly() {
        return live.started() == null && jetstream == JetStream.UNKNOWN;
    }

    /** Returns whether the server has an empty Raft log, on a version where its vote then counts only if all members vote. */
    public boolean hasEmptyMetaLog() {
        return ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(version)
                && live.meta() != null
                && live.meta().log() != null
                && live.meta().log().lastIndex() == 0;
    }

    public boolean claimsMetaLeadership() {
        return live.meta() != null && name.equals(live.meta().leader());
    }

    /** Returns the ports on which the server reports that it uses TLS, by the keys of {@code tls} in the topology. */
    public SortedMap<String, Integer> tlsPorts() {
        JsonNode settings = JsonText.parseOrMissing(live.settings() == null ? "{}" : live.settings());
        Map<String, JsonNode> listeners = Map.of(
                "client", settings,
                "cluster", settings.path("cluster"),
                "leaf", settings.path("leafnodes"),
                "gateway", settings.path("gateway"),
                "websocket", settings.path("websocket"));
        var ports = new TreeMap<String, Integer>();
        listeners.forEach((kind, block) -> {
            Long port = HostPort.parsePort(block.path("listen").textValue());
            boolean usesTls = kind.equals("websocket") ? !block.path("no_tls").asBoolean() : block.has("tls");
            if (port != null && usesTls) {
                ports.put(kind, port.intValue());
            }
        });
        return ports;
    }

    /** Returns whether the server is known to run with a gateway configuration. */
    public boolean hasGatewayListener() {
        return live.settings() != null
                && JsonText.parseOrMissing(live.settings()).has("gateway");
    }

    /**
     * Returns the cluster at each gateway address that the server connects to. For the clusters that its configuration
     * names, that includes the addresses that it has discovered (2.10.27, 2.12.15, 2.15.4).
     */
    public SortedMap<String, String> remoteGateways() {
        var clusterByAddress = new TreeMap<String, String>();
        JsonNode settings = JsonText.parseOrMissing(live.settings() == null ? "{}" : live.settings());
        for (JsonNode remote : settings.path("gateway").path("gateways")) {
            for (String url : JsonText.texts(remote.path("urls"))) {
                clusterByAddress.put(
                        url.replaceFirst("^.*://", ""), remote.path("name").asText());
            }
        }
        return clusterByAddress;
    }
}
