package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.diag.Severity;
import java.util.List;

/**
 * The symptoms that {@code status} and the metrics report. Problems are sorted in the order of these constants, so
 * within each scope the most severe come first. {@link Invariant} names the rules that they violate.
 *
 * <p>An error makes the cluster degraded. With a warning, everything still works, or another part of the status accounts
 * for it. A hint resolves by itself.
 */
public enum ProblemKind {
    @JsonProperty("leader_behind")
    LEADER_BEHIND(Scope.STREAM, Severity.ERROR, "leader lacks messages"),
    @JsonProperty("went_back")
    MESSAGES_LOST(Scope.STREAM, Severity.ERROR, "messages lost"),
    @JsonProperty("no_copy")
    NO_REACHABLE_REPLICA(Scope.STREAM, Severity.ERROR, "no reachable replica"),
    @JsonProperty("not_served")
    NOT_SERVED(Scope.STREAM, Severity.ERROR, "servers refuse to load it"),
    @JsonProperty("out_of_reach")
    REPLICAS_INACCESSIBLE(Scope.STREAM, Severity.ERROR, "replicas inaccessible"),
    @JsonProperty("replica_stopped")
    REPLICA_STOPPED(Scope.STREAM, Severity.ERROR, "replica stopped after a write error"),
    @JsonProperty("no_leader")
    NO_LEADER(Scope.STREAM, Severity.ERROR, "no leader"),
    @JsonProperty("no_raft_group")
    NO_RAFT_GROUP(Scope.STREAM, Severity.ERROR, "running without a Raft group"),
    @JsonProperty("rest_silent")
    ONLY_EMPTY_REPLICAS_REACHABLE(Scope.STREAM, Severity.ERROR, "reachable replicas are empty"),
    @JsonProperty("not_there")
    STREAM_MISSING(Scope.STREAM, Severity.ERROR, "declared but missing"),
    @JsonProperty("not_listed")
    NOT_LISTED(Scope.STREAM, Severity.ERROR, "unknown to the meta leader"),
    @JsonProperty("consumer_away")
    CONSUMER_UNAVAILABLE(Scope.STREAM, Severity.ERROR, "consumer unavailable"),
    @JsonProperty("release_too_old")
    VERSION_TOO_OLD(Scope.STREAM, Severity.ERROR, "server version too old"),
    @JsonProperty("replicas_missing")
    REPLICAS_MISSING(Scope.STREAM, Severity.ERROR, "under-replicated"),
    @JsonProperty("too_few_servers")
    TOO_FEW_SERVERS(Scope.STREAM, Severity.ERROR, "too few matching servers"),
    @JsonProperty("replica_silent")
    REPLICA_UNREACHABLE(Scope.STREAM, Severity.ERROR, "replica unreachable"),
    @JsonProperty("copies_differ")
    REPLICAS_DIFFER(Scope.STREAM, Severity.ERROR, "replicas differ"),
    @JsonProperty("consumer_not_intact")
    CONSUMER_NOT_INTACT(Scope.STREAM, Severity.ERROR, "consumer inconsistent"),
    @JsonProperty("former_member")
    STALE_PEER(Scope.STREAM, Severity.ERROR, "stale peer"),
    @JsonProperty("wrong_placement")
    WRONG_PLACEMENT(Scope.STREAM, Severity.ERROR, "wrong placement"),
    @JsonProperty("tag_shared")
    TAG_SHARED(Scope.STREAM, Severity.ERROR, "unique tag shared"),
    @JsonProperty("on_fallback")
    ON_FALLBACK(Scope.STREAM, Severity.ERROR, "on a fallback placement"),
    @JsonProperty("on_lent_tags")
    ON_TEMPORARY_TAGS(Scope.STREAM, Severity.ERROR, "on temporary tags"),
    @JsonProperty("config_differs")
    CONFIG_DIFFERS(Scope.STREAM, Severity.ERROR, "differs from the topology"),
    @JsonProperty("move_unpersisted")
    MOVE_UNPERSISTED(Scope.STREAM, Severity.ERROR, "move may not be persisted"),
    @JsonProperty("origin_silent")
    ORIGIN_UNREACHABLE(Scope.STREAM, Severity.ERROR, "origin unreachable"),
    @JsonProperty("copying_stalled")
    COPYING_STALLED(Scope.STREAM, Severity.ERROR, "mirror or source stalled"),
    @JsonProperty("origin_behind")
    AHEAD_OF_ORIGIN(Scope.STREAM, Severity.ERROR, "ahead of its origin"),
    @JsonProperty("origin_replaced")
    ORIGIN_REPLACED(Scope.STREAM, Severity.ERROR, "origin was replaced"),
    @JsonProperty("messages_stranded")
    MESSAGES_STRANDED(Scope.STREAM, Severity.ERROR, "messages stranded"),
    @JsonProperty("origin_ahead")
    LAGS_ORIGIN(Scope.STREAM, Severity.ERROR, "behind its origin"),
    @JsonProperty("no_room")
    REPLICA_STORAGE_FULL(Scope.STREAM, Severity.ERROR, "replica storage full"),
    @JsonProperty("stays_behind")
    REPLICA_STUCK(Scope.STREAM, Severity.ERROR, "replica stuck"),
    @JsonProperty("account_full")
    ACCOUNT_FULL(Scope.STREAM, Severity.ERROR, "account storage full"),
    @JsonProperty("limit_near")
    LIMIT_NEAR(Scope.STREAM, Severity.ERROR, "near a limit"),
    @JsonProperty("beyond_threshold")
    BEYOND_THRESHOLD(Scope.STREAM, Severity.WARNING, "threshold exceeded"),
    @JsonProperty("catching_up")
    CATCHING_UP(Scope.STREAM, Severity.HINT, "replica lag"),
    @JsonProperty("one_site")
    ONE_SITE(Scope.STREAM, Severity.WARNING, "all replicas in one site"),
    @JsonProperty("quorum_in_one_site")
    QUORUM_IN_ONE_SITE(Scope.STREAM, Severity.WARNING, "quorum in one site"),
    @JsonProperty("consumer_overtaken")
    CONSUMER_OVERTAKEN(Scope.STREAM, Severity.WARNING, "messages removed undelivered"),
    @JsonProperty("consumer_stalled")
    CONSUMER_STALLED(Scope.STREAM, Severity.WARNING, "consumer makes no progress"),
    @JsonProperty("messages_overdue")
    MESSAGES_OVERDUE(Scope.STREAM, Severity.WARNING, "expired messages are readable"),
    @JsonProperty("consumer_returned")
    CONSUMER_RETURNED(Scope.STREAM, Severity.WARNING, "consumer came back"),
    @JsonProperty("consumer_limit")
    CONSUMER_LIMIT_REACHED(Scope.STREAM, Severity.WARNING, "no further consumer allowed"),
    @JsonProperty("message_size_limit")
    MESSAGE_SIZE_LIMIT_REACHED(Scope.STREAM, Severity.WARNING, "messages above a size limit"),
    @JsonProperty("no_consumer")
    NO_CONSUMER(Scope.STREAM, Severity.WARNING, "messages wait for a consumer"),
    @JsonProperty("not_heard")
    PARTIALLY_OBSERVED(Scope.STREAM, Severity.WARNING, "incomplete data"),
    @JsonProperty("leader_away")
    LEADER_MISPLACED(Scope.STREAM, Severity.WARNING, "leader not in preferred site"),

    @JsonProperty("meta_split")
    META_SPLIT(Scope.CLUSTER, Severity.ERROR, "two meta leaders"),
    @JsonProperty("cluster_left_out")
    CLUSTER_LEFT_OUT(Scope.CLUSTER, Severity.ERROR, "cluster missing from the meta group"),
    @JsonProperty("meta_leaderless")
    META_LEADERLESS(Scope.CLUSTER, Severity.ERROR, "no meta leader"),
    @JsonProperty("server_double")
    DUPLICATE_SERVER(Scope.CLUSTER, Severity.ERROR, "duplicate server name"),
    @JsonProperty("server_cut_off")
    SERVER_PARTITIONED(Scope.CLUSTER, Severity.ERROR, "partitioned"),
    @JsonProperty("server_unknown")
    SERVER_UNKNOWN(Scope.CLUSTER, Severity.ERROR, "undeclared server"),
    @JsonProperty("server_silent")
    SERVER_UNREACHABLE(Scope.CLUSTER, Severity.ERROR, "unreachable"),
    @JsonProperty("server_left_out")
    SERVER_LEFT_OUT(Scope.CLUSTER, Severity.ERROR, "server missing from the meta group"),
    @JsonProperty("member_unknown")
    MEMBER_UNKNOWN(Scope.CLUSTER, Severity.ERROR, "undeclared meta group peer"),
    @JsonProperty("storage_full")
    STORAGE_FULL(Scope.CLUSTER, Severity.ERROR, "storage full"),
    @JsonProperty("storage_low")
    STORAGE_LOW(Scope.CLUSTER, Severity.ERROR, "storage nearly full"),
    @JsonProperty("account_low")
    ACCOUNT_LOW(Scope.CLUSTER, Severity.ERROR, "account storage nearly full"),
    @JsonProperty("account_expired")
    ACCOUNT_EXPIRED(Scope.CLUSTER, Severity.ERROR, "account expired"),
    @JsonProperty("account_deleted")
    ACCOUNT_DELETED(Scope.CLUSTER, Severity.ERROR, "account deleted"),
    @JsonProperty("account_not_loaded")
    ACCOUNT_NOT_LOADED(Scope.CLUSTER, Severity.ERROR, "account expired or deleted"),
    @JsonProperty("account_without_jetstream")
    ACCOUNT_WITHOUT_JETSTREAM(Scope.CLUSTER, Severity.ERROR, "JetStream disabled for an account"),
    @JsonProperty("route_missing")
    ROUTE_MISSING(Scope.CLUSTER, Severity.ERROR, "route missing"),
    @JsonProperty("certificate_ends")
    CERTIFICATE_EXPIRY_CRITICAL(Scope.CLUSTER, Severity.ERROR, "certificate expires within 7 days"),
    @JsonProperty("jetstream_off")
    JETSTREAM_OFF(Scope.CLUSTER, Severity.ERROR, "JetStream disabled"),
    @JsonProperty("reserve_runs")
    STANDBY_RUNNING(Scope.CLUSTER, Severity.WARNING, "standby server running"),
    @JsonProperty("meta_behind")
    META_BEHIND(Scope.CLUSTER, Severity.HINT, "lagging in the meta group"),
    @JsonProperty("meta_views_differ")
    META_VIEWS_DIFFER(Scope.CLUSTER, Severity.WARNING, "disagreement on the meta leader"),
    @JsonProperty("quorum_lowered")
    QUORUM_LOWERED(Scope.CLUSTER, Severity.WARNING, "quorum lowered"),
    @JsonProperty("certificate_ends_soon")
    CERTIFICATE_EXPIRY_WARNING(Scope.CLUSTER, Severity.WARNING, "certificate expires within 30 days"),
    @JsonProperty("account_expiring")
    ACCOUNT_EXPIRY_WARNING(Scope.CLUSTER, Severity.WARNING, "account expires within 30 days"),
    @JsonProperty("health_check_fails")
    HEALTH_CHECK_FAILS(Scope.CLUSTER, Severity.WARNING, "server health check fails"),
    @JsonProperty("limit_reached")
    LIMIT_REACHED(Scope.CLUSTER, Severity.WARNING, "server or account at a limit"),
    @JsonProperty("link_lost")
    LINK_LOST(Scope.CLUSTER, Severity.WARNING, "gateway or leaf node disconnected"),
    @JsonProperty("links_slow")
    LINKS_SLOW(Scope.CLUSTER, Severity.WARNING, "slow links"),
    @JsonProperty("many_groups")
    MANY_GROUPS(Scope.CLUSTER, Severity.WARNING, "many replicated streams and consumers"),
    @JsonProperty("restarted")
    RESTARTED(Scope.CLUSTER, Severity.WARNING, "restarted"),
    @JsonProperty("evacuated")
    DRAINED(Scope.CLUSTER, Severity.WARNING, "drained"),
    @JsonProperty("tags_differ")
    TAGS_DIFFER(Scope.CLUSTER, Severity.WARNING, "tags differ"),
    @JsonProperty("versions_differ")
    VERSIONS_DIFFER(Scope.CLUSTER, Severity.WARNING, "versions differ"),
    @JsonProperty("settings_differ")
    SETTINGS_DIFFER(Scope.CLUSTER, Severity.WARNING, "settings differ"),
    @JsonProperty("meta_leader_away")
    META_LEADER_MISPLACED(Scope.CLUSTER, Severity.WARNING, "meta leader not in preferred site");

    private enum Scope {
        /** One stream or its consumers. */
        STREAM,
        /** Servers, accounts or the meta group. */
        CLUSTER
    }

    private final Scope scope;
    private final Severity severity;
    private final String title;

    ProblemKind(Scope scope, Severity severity, String title) {
        this.scope = scope;
        this.severity = severity;
        this.title = title;
    }

    Severity severity() {
        return severity;
    }

    /** The name that messages use. */
    public String title() {
        return title;
    }

    /** Returns whether the problem concerns servers, accounts or the meta group rather than a stream. */
    public boolean isClusterScoped() {
        return scope == Scope.CLUSTER;
    }

    /** Returns whether {@code CauseText} lists the problem by its title. It has its own words for the exceptions. */
    public boolean isListedInHeadline() {
        return scope == Scope.CLUSTER
                && severity == Severity.ERROR
                && !List.of(META_SPLIT, META_LEADERLESS, SERVER_UNREACHABLE, SERVER_PARTITIONED)
                        .contains(this);
    }

    /** Returns whether the problem resolves by itself; a cluster with no other problem is not degraded. */
    public boolean isTransient() {
        return severity == Severity.HINT;
    }

    /** Returns whether too little was observed to tell whether there is a problem. */
    public boolean isInconclusive() {
        return this == PARTIALLY_OBSERVED;
    }

    /** Returns whether everything works, so that the problem does not make a cluster degraded. */
    public boolean isNonDegrading() {
        return severity == Severity.WARNING && !isInconclusive();
    }

    /** Returns whether the problem makes a cluster degraded. */
    public boolean isDegrading() {
        return severity == Severity.ERROR;
    }
}
