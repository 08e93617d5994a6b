package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The symptoms that {@code status} and the metrics report. Problems are sorted in the order of these constants, so
 * within each scope the most severe come first. {@link Invariant} names the rules that they violate.
 */
public enum ProblemKind {
    @JsonProperty("leader_behind")
    LEADER_BEHIND(Scope.STREAM, Severity.DEGRADING, "leader lacks messages"),
    @JsonProperty("went_back")
    MESSAGES_LOST(Scope.STREAM, Severity.DEGRADING, "messages lost"),
    @JsonProperty("no_copy")
    NO_REACHABLE_REPLICA(Scope.STREAM, Severity.DEGRADING, "no reachable replica"),
    @JsonProperty("not_served")
    NOT_SERVED(Scope.STREAM, Severity.DEGRADING, "servers refuse to load it"),
    @JsonProperty("out_of_reach")
    REPLICAS_INACCESSIBLE(Scope.STREAM, Severity.DEGRADING, "replicas inaccessible"),
    @JsonProperty("no_leader")
    NO_LEADER(Scope.STREAM, Severity.DEGRADING, "no leader"),
    @JsonProperty("no_raft_group")
    NO_RAFT_GROUP(Scope.STREAM, Severity.DEGRADING, "running without a Raft group"),
    @JsonProperty("rest_silent")
    ONLY_EMPTY_REPLICAS_REACHABLE(Scope.STREAM, Severity.DEGRADING, "reachable replicas are empty"),
    @JsonProperty("not_there")
    STREAM_MISSING(Scope.STREAM, Severity.DEGRADING, "declared but not created"),
    @JsonProperty("not_listed")
    NOT_LISTED(Scope.STREAM, Severity.DEGRADING, "unknown to the meta leader"),
    @JsonProperty("consumer_away")
    CONSUMER_UNAVAILABLE(Scope.STREAM, Severity.DEGRADING, "consumer unavailable"),
    @JsonProperty("release_too_old")
    VERSION_TOO_OLD(Scope.STREAM, Severity.DEGRADING, "server version too old"),
    @JsonProperty("replicas_missing")
    REPLICAS_MISSING(Scope.STREAM, Severity.DEGRADING, "under-replicated"),
    @JsonProperty("too_few_servers")
    TOO_FEW_SERVERS(Scope.STREAM, Severity.DEGRADING, "too few matching servers"),
    @JsonProperty("replica_silent")
    REPLICA_UNREACHABLE(Scope.STREAM, Severity.DEGRADING, "replica unreachable"),
    @JsonProperty("copies_differ")
    REPLICAS_DIFFER(Scope.STREAM, Severity.DEGRADING, "replicas differ"),
    @JsonProperty("consumer_not_intact")
    CONSUMER_NOT_INTACT(Scope.STREAM, Severity.DEGRADING, "consumer inconsistent"),
    @JsonProperty("former_member")
    STALE_PEER(Scope.STREAM, Severity.DEGRADING, "stale peer"),
    @JsonProperty("wrong_placement")
    WRONG_PLACEMENT(Scope.STREAM, Severity.DEGRADING, "wrong placement"),
    @JsonProperty("tag_shared")
    TAG_SHARED(Scope.STREAM, Severity.DEGRADING, "unique tag shared"),
    @JsonProperty("on_fallback")
    ON_FALLBACK(Scope.STREAM, Severity.DEGRADING, "on a fallback placement"),
    @JsonProperty("on_lent_tags")
    ON_TEMPORARY_TAGS(Scope.STREAM, Severity.DEGRADING, "on temporary tags"),
    @JsonProperty("config_differs")
    CONFIG_DIFFERS(Scope.STREAM, Severity.DEGRADING, "differs from the topology"),
    @JsonProperty("origin_silent")
    ORIGIN_UNREACHABLE(Scope.STREAM, Severity.DEGRADING, "origin unreachable"),
    @JsonProperty("copying_stalled")
    COPYING_STALLED(Scope.STREAM, Severity.DEGRADING, "mirror or source stalled"),
    @JsonProperty("origin_behind")
    AHEAD_OF_ORIGIN(Scope.STREAM, Severity.DEGRADING, "ahead of its origin"),
    @JsonProperty("origin_replaced")
    ORIGIN_REPLACED(Scope.STREAM, Severity.DEGRADING, "origin was replaced"),
    @JsonProperty("messages_stranded")
    MESSAGES_STRANDED(Scope.STREAM, Severity.DEGRADING, "messages stranded"),
    @JsonProperty("origin_ahead")
    LAGS_ORIGIN(Scope.STREAM, Severity.DEGRADING, "behind its origin"),
    @JsonProperty("no_room")
    REPLICA_STORAGE_FULL(Scope.STREAM, Severity.DEGRADING, "replica storage full"),
    @JsonProperty("stays_behind")
    REPLICA_STUCK(Scope.STREAM, Severity.DEGRADING, "replica stuck"),
    @JsonProperty("limit_near")
    LIMIT_NEAR(Scope.STREAM, Severity.DEGRADING, "near a limit"),
    @JsonProperty("beyond_threshold")
    BEYOND_THRESHOLD(Scope.STREAM, Severity.NON_DEGRADING, "threshold exceeded"),
    @JsonProperty("catching_up")
    CATCHING_UP(Scope.STREAM, Severity.TRANSIENT, "replica lag"),
    @JsonProperty("one_site")
    ONE_SITE(Scope.STREAM, Severity.NON_DEGRADING, "all replicas in one site"),
    @JsonProperty("consumer_overtaken")
    CONSUMER_OVERTAKEN(Scope.STREAM, Severity.NON_DEGRADING, "messages removed undelivered"),
    @JsonProperty("no_consumer")
    NO_CONSUMER(Scope.STREAM, Severity.NON_DEGRADING, "messages wait for a consumer"),
    @JsonProperty("not_heard")
    PARTIALLY_OBSERVED(Scope.STREAM, Severity.INCONCLUSIVE, "incomplete data"),
    @JsonProperty("leader_away")
    LEADER_MISPLACED(Scope.STREAM, Severity.NON_DEGRADING, "leader not in preferred site"),

    @JsonProperty("meta_split")
    META_SPLIT(Scope.CLUSTER, Severity.DEGRADING, "two meta leaders"),
    @JsonProperty("meta_leaderless")
    META_LEADERLESS(Scope.CLUSTER, Severity.DEGRADING, "no meta leader"),
    @JsonProperty("server_double")
    DUPLICATE_SERVER(Scope.CLUSTER, Severity.DEGRADING, "duplicate server name"),
    @JsonProperty("server_cut_off")
    SERVER_PARTITIONED(Scope.CLUSTER, Severity.DEGRADING, "partitioned"),
    @JsonProperty("server_unknown")
    SERVER_UNKNOWN(Scope.CLUSTER, Severity.DEGRADING, "undeclared server"),
    @JsonProperty("server_silent")
    SERVER_UNREACHABLE(Scope.CLUSTER, Severity.DEGRADING, "unreachable"),
    @JsonProperty("server_left_out")
    SERVER_LEFT_OUT(Scope.CLUSTER, Severity.DEGRADING, "server missing from the meta group"),
    @JsonProperty("member_unknown")
    MEMBER_UNKNOWN(Scope.CLUSTER, Severity.DEGRADING, "undeclared meta group peer"),
    @JsonProperty("storage_full")
    STORAGE_FULL(Scope.CLUSTER, Severity.DEGRADING, "storage full"),
    @JsonProperty("storage_low")
    STORAGE_LOW(Scope.CLUSTER, Severity.DEGRADING, "storage nearly full"),
    @JsonProperty("account_low")
    ACCOUNT_LOW(Scope.CLUSTER, Severity.DEGRADING, "account storage nearly full"),
    @JsonProperty("account_expired")
    ACCOUNT_EXPIRED(Scope.CLUSTER, Severity.DEGRADING, "account expired"),
    @JsonProperty("account_deleted")
    ACCOUNT_DELETED(Scope.CLUSTER, Severity.DEGRADING, "account deleted"),
    @JsonProperty("account_not_loaded")
    ACCOUNT_NOT_LOADED(Scope.CLUSTER, Severity.DEGRADING, "account expired or deleted"),
    @JsonProperty("account_without_jetstream")
    ACCOUNT_WITHOUT_JETSTREAM(Scope.CLUSTER, Severity.DEGRADING, "JetStream disabled for an account"),
    @JsonProperty("route_missing")
    ROUTE_MISSING(Scope.CLUSTER, Severity.DEGRADING, "route missing"),
    @JsonProperty("certificate_ends")
    CERTIFICATE_EXPIRY_CRITICAL(Scope.CLUSTER, Severity.DEGRADING, "certificate expires within 7 days"),
    @JsonProperty("jetstream_off")
    JETSTREAM_OFF(Scope.CLUSTER, Severity.DEGRADING, "JetStream disabled"),
    @JsonProperty("reserve_runs")
    STANDBY_RUNNING(Scope.CLUSTER, Severity.NON_DEGRADING, "standby server running"),
    @JsonProperty("meta_behind")
    META_BEHIND(Scope.CLUSTER, Severity.TRANSIENT, "lagging in the meta group"),
    @JsonProperty("meta_views_differ")
    META_VIEWS_DIFFER(Scope.CLUSTER, Severity.NON_DEGRADING, "disagreement on the meta leader"),
    @JsonProperty("quorum_lowered")
    QUORUM_LOWERED(Scope.CLUSTER, Severity.NON_DEGRADING, "quorum lowered"),
    @JsonProperty("certificate_ends_soon")
    CERTIFICATE_EXPIRY_WARNING(Scope.CLUSTER, Severity.NON_DEGRADING, "certificate expires within 30 days"),
    @JsonProperty("account_expiring")
    ACCOUNT_EXPIRY_WARNING(Scope.CLUSTER, Severity.NON_DEGRADING, "account expires within 30 days"),
    @JsonProperty("link_lost")
    LINK_LOST(Scope.CLUSTER, Severity.NON_DEGRADING, "gateway or leaf node disconnected"),
    @JsonProperty("links_slow")
    LINKS_SLOW(Scope.CLUSTER, Severity.NON_DEGRADING, "slow links"),
    @JsonProperty("many_groups")
    MANY_GROUPS(Scope.CLUSTER, Severity.NON_DEGRADING, "many replicated streams and consumers"),
    @JsonProperty("restarted")
    RESTARTED(Scope.CLUSTER, Severity.NON_DEGRADING, "restarted"),
    @JsonProperty("evacuated")
    DRAINED(Scope.CLUSTER, Severity.NON_DEGRADING, "drained"),
    @JsonProperty("tags_differ")
    TAGS_DIFFER(Scope.CLUSTER, Severity.NON_DEGRADING, "tags differ"),
    @JsonProperty("versions_differ")
    VERSIONS_DIFFER(Scope.CLUSTER, Severity.NON_DEGRADING, "versions differ"),
    @JsonProperty("settings_differ")
    SETTINGS_DIFFER(Scope.CLUSTER, Severity.NON_DEGRADING, "settings differ"),
    @JsonProperty("meta_leader_away")
    META_LEADER_MISPLACED(Scope.CLUSTER, Severity.NON_DEGRADING, "meta leader not in preferred site");

    private enum Scope {
        /** One stream or its consumers. */
        STREAM,
        /** Servers, accounts or the meta group. */
        CLUSTER
    }

    /** What a problem means for the {@link ClusterState}. */
    private enum Severity {
        /** The cluster is degraded. */
        DEGRADING,
        /** The problem resolves by itself. */
        TRANSIENT,
        /** Too little was observed to tell whether there is a problem. */
        INCONCLUSIVE,
        /** Everything still works, or another part of the status accounts for it. */
        NON_DEGRADING
    }

    private final Scope scope;
    private final Severity severity;
    private final String title;

    ProblemKind(Scope scope, Severity severity, String title) {
        this.scope = scope;
        this.severity = severity;
        this.title = title;
    }

    /** The name that messages use. */
    public String title() {
        return title;
    }

    /** Returns whether the problem concerns servers, accounts or the meta group rather than a stream. */
    public boolean isClusterScoped() {
        return scope == Scope.CLUSTER;
    }

    /** Returns whether {@link CauseText} lists the problem by its title. It has its own words for the exceptions. */
    boolean isListedInHeadline() {
        return scope == Scope.CLUSTER
                && severity == Severity.DEGRADING
                && !List.of(META_SPLIT, META_LEADERLESS, SERVER_UNREACHABLE, SERVER_PARTITIONED)
                        .contains(this);
    }

    /** Returns whether the problem resolves by itself; a cluster with no other problem is not degraded. */
    public boolean isTransient() {
        return severity == Severity.TRANSIENT;
    }

    /** Returns whether too little was observed to tell whether there is a problem. */
    public boolean isInconclusive() {
        return severity == Severity.INCONCLUSIVE;
    }

    /** Returns whether everything works, so that the problem does not make a cluster degraded. */
    public boolean isNonDegrading() {
        return severity == Severity.NON_DEGRADING;
    }

    /** Returns whether the problem makes a cluster degraded. */
    boolean isDegrading() {
        return severity == Severity.DEGRADING;
    }
}
