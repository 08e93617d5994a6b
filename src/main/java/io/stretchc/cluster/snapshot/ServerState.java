package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.Inline;
import io.stretchc.platform.json.Key;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server that answered over the system account.
 *
 * @param peer its id in raft groups, derived from its name
 * @param cluster name of its cluster; empty for a server outside any cluster
 * @param site its site in the topology; null without a topology, or for a server that the topology does not have
 * @param tags tags as nats-server reports them, in lower case
 */
public record ServerState(
        @JsonProperty("name") ServerName name,
        @JsonProperty("peer") String peer,
        @JsonProperty("version") ServerVersion version,
        @JsonProperty("cluster") String cluster,
        @JsonProperty("domain") @Nullable String domain,
        @JsonProperty("site") @Key(passing = true) @Nullable SiteName site,
        @JsonProperty("tags") List<String> tags,
        @JsonProperty("jetstream") JetStream jetstream,
        @JsonProperty("now") @Key(passing = true) Now now) {
    public ServerState {
        tags = List.copyOf(tags);
    }

    /** The tags that decide whether a replica is in its place: the one that only keeps new replicas away is not among them. */
    public List<String> openTags() {
        return tags.stream().filter(t -> !t.equals(Tag.NO_STREAMS)).toList();
    }

    /** The same server, which has told more. */
    public ServerState with(JetStream state, Now values) {
        return new ServerState(name, peer, version, cluster, domain, site, tags, state, values);
    }

    /** From this part of a limit on, in percent, a server is nearly full. */
    public static final int NEARLY_FULL = 85;

    /** The kinds of storage, as streams name them; each has a limit of its own. */
    public static final List<String> STORAGES = List.of("file", "memory");

    /** How many routes and gateways it has closed since its start because they were too slow. */
    public long slow() {
        return now.links() == null ? 0 : now.links().slow();
    }

    /** The state of JetStream on a server. */
    public enum JetStream {
        @JsonProperty("enabled")
        ENABLED,
        /**
         * The server was configured without JetStream, or has shut it down, as after its removal from the meta group.
         */
        @JsonProperty("disabled")
        DISABLED,
        /** The server answered a ping but not the request about its JetStream. */
        @JsonProperty("unknown")
        UNKNOWN
    }

    /** Returns whether it was started less than a minute ago, by its own clock: it may still be joining its groups. */
    public boolean young() {
        return now.started() != null
                && now.links() != null
                && Duration.between(
                                        OffsetDateTime.parse(now.started()),
                                        OffsetDateTime.parse(now.links().at()))
                                .toMinutes()
                        == 0;
    }

    /**
     * The values that change by themselves.
     *
     * @param id id of this run of the process, new at each start
     * @param started start time of the process as RFC 3339, or null if it was not reported
     * @param configDigest digest of the running configuration, {@code sha256:...}; from nats-server 2.11 on
     * @param configured when it read its configuration last, at its start or a reload, as RFC 3339; null if it was not asked
     * @param meta the meta group as this server sees it; only a server that claims to be the leader is reliable
     * @param usage what JetStream stores there
     * @param settings the settings that it reports, as JSON with the names of a configuration; null if it was not asked
     * @param links how it is connected; null if it was not heard through the cluster
     */
    public record Now(
            @JsonProperty("id") String id,
            @JsonProperty("started") @Nullable String started,
            @JsonProperty("config_digest") @Nullable String configDigest,
            @JsonProperty("configured") @Nullable String configured,
            @JsonProperty("meta") @Nullable MetaView meta,
            Usage usage,

            @JsonProperty("settings") @Key(json = true) @Nullable
            String settings,

            @JsonProperty("links") @Nullable Links links) {
        /** The values of a server that reports no limit, and was not asked when it read its configuration. */
        public Now(
                String id,
                @Nullable String started,
                @Nullable String configDigest,
                @Nullable MetaView meta,
                long storage,
                long memory) {
            this(id, started, configDigest, null, meta, new Usage(storage, memory, 0, 0), null, null);
        }

        /** The same values of a server that sees the meta group in another way. */
        public Now with(MetaView view) {
            return new Now(id, started, configDigest, configured, view, usage, settings, links);
        }
    }

    /**
     * How much JetStream stores on a server, in bytes.
     *
     * @param storage its files
     * @param storageLimit what its files may take; 0 if it does not report it
     * @param memoryLimit what it may keep in memory; 0 if it does not report it
     */
    @Inline
    public record Usage(
            @JsonProperty("storage") long storage,
            @JsonProperty("memory") long memory,

            @JsonProperty("storage_limit") @Key(optional = true)
            long storageLimit,

            @JsonProperty("memory_limit") @Key(optional = true)
            long memoryLimit) {
        /** That of a server that tells nothing about it. */
        public static final Usage NONE = new Usage(0, 0, 0, 0);

        /** How much of a kind of storage is in use, in percent; 0 if it reports no limit. */
        public long filled(String kind) {
            return limit(kind) > 0 ? Math.round(100.0 * used(kind) / limit(kind)) : 0;
        }

        /** Returns whether a kind of storage is at its limit, so that it stores nothing more there (2.10 to 2.15). */
        public boolean full(String kind) {
            return limit(kind) > 0 && used(kind) >= limit(kind);
        }

        private long used(String kind) {
            return kind.equals("memory") ? memory : storage;
        }

        private long limit(String kind) {
            return kind.equals("memory") ? memoryLimit : storageLimit;
        }
    }

    /**
     * How a server is connected, as it tells.
     *
     * @param at the time at the server, RFC 3339
     * @param routes servers to which it has a route
     * @param gateways clusters to which it has a gateway connection
     * @param leafs servers that are connected to it as leaf nodes; null if it was not asked
     * @param certificate when the first of its certificates ends, RFC 3339; null if it has none, or if its release does not
     * tell (before 2.11.12, 2.12.4 and 2.14.0)
     * @param slow how many routes and gateways it has cut off since its start because they were too slow
     * @param trips how long a message and its answer take on its routes; empty if it was not asked
     */
    public record Links(
            @JsonProperty("at") String at,
            @JsonProperty("routes") List<String> routes,
            @JsonProperty("gateways") List<String> gateways,
            @JsonProperty("leafs") @Nullable List<String> leafs,
            @JsonProperty("certificate_ends") @Nullable String certificate,
            @JsonProperty("slow") @Key(optional = true) long slow,
            @JsonProperty("trips") @Key(optional = true) List<Trip> trips) {
        public Links {
            trips = List.copyOf(trips);
            routes = List.copyOf(routes);
            gateways = List.copyOf(gateways);
            leafs = leafs == null ? null : List.copyOf(leafs);
        }
    }

    /** The round-trip time to another server. */
    public record Trip(
            @JsonProperty("to") ServerName to,
            @JsonProperty("time_ns") Duration time) {}

    /**
     * The meta group as one server sees it. Followers of 2.10 to 2.14 name a dead leader for more than 20 s.
     *
     * @param leader the server that it names as leader; null if it knows none
     * @param clusterSize number of members that it counts; 0 if it does not report it
     * @param quorumNeeded number of members that a decision needs; 0 up to 2.14, which do not report it
     * @param rescue whether a lowered quorum is active, from 2.15 on
     * @param log its log of the group; null if it was not asked for it
     */
    public record MetaView(
            @JsonProperty("leader") @Nullable ServerName leader,
            @JsonProperty("cluster_size") int clusterSize,
            @JsonProperty("quorum_needed") int quorumNeeded,
            @JsonProperty("rescue") boolean rescue,
            @JsonProperty("log") @Nullable MetaLog log) {
        /** A view without the log. */
        public MetaView(@Nullable ServerName leader, int clusterSize, int quorumNeeded, boolean rescue) {
            this(leader, clusterSize, quorumNeeded, rescue, null);
        }
    }

    /**
     * The log in which a server keeps what the meta group decided. Once a minute, a server puts the decisions into its
     * saved state and shortens the log.
     *
     * @param last the number of the last entry; 0 for a server that came back empty
     * @param unsaved the number of decisions that are not in the saved state yet
     */
    public record MetaLog(
            @JsonProperty("last") long last,
            @JsonProperty("unsaved") long unsaved) {}

    /**
     * Returns whether the server greets new connections but was not reached through the cluster: only the answer to a
     * ping contains its start time.
     */
    public boolean greetedOnly() {
        return now.started() == null && jetstream == JetStream.UNKNOWN;
    }

    /**
     * Returns whether the server came back empty and has learned nothing yet: from 2.12 on, its vote counts only when all
     * members vote.
     */
    public boolean emptyVoter() {
        return now.meta() != null
                && now.meta().log() != null
                && now.meta().log().last() == 0;
    }

    /** Returns whether the server claims to be the leader of the meta group. */
    public boolean namesItselfLeader() {
        return now.meta() != null && name.equals(now.meta().leader());
    }
}
