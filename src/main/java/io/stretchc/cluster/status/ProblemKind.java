package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The symptoms that {@code status} and the metrics report. Problems are sorted in the order of these constants, so
 * within each scope the most severe come first. {@link Invariant} names the rules that they violate.
 */
public enum ProblemKind {
    @JsonProperty("leader_behind")
    LEADER_BEHIND(Scope.STREAM, Weight.BAD, "leader lacks messages"),
    @JsonProperty("went_back")
    WENT_BACK(Scope.STREAM, Weight.BAD, "went back"),
    @JsonProperty("no_copy")
    NO_COPY(Scope.STREAM, Weight.BAD, "no copy alive"),
    @JsonProperty("not_served")
    NOT_SERVED(Scope.STREAM, Weight.BAD, "not served"),
    @JsonProperty("out_of_reach")
    OUT_OF_REACH(Scope.STREAM, Weight.BAD, "copy out of reach"),
    @JsonProperty("no_leader")
    NO_LEADER(Scope.STREAM, Weight.BAD, "no leader"),
    @JsonProperty("rest_silent")
    REST_SILENT(Scope.STREAM, Weight.BAD, "only empty copies answer"),
    @JsonProperty("not_there")
    NOT_THERE(Scope.STREAM, Weight.BAD, "declared, missing"),
    @JsonProperty("not_listed")
    NOT_LISTED(Scope.STREAM, Weight.BAD, "not listed"),
    @JsonProperty("consumer_away")
    CONSUMER_AWAY(Scope.STREAM, Weight.BAD, "consumer away"),
    @JsonProperty("release_too_old")
    RELEASE_TOO_OLD(Scope.STREAM, Weight.BAD, "release too old"),
    @JsonProperty("replicas_missing")
    REPLICAS_MISSING(Scope.STREAM, Weight.BAD, "replicas missing"),
    @JsonProperty("too_few_servers")
    TOO_FEW_SERVERS(Scope.STREAM, Weight.BAD, "too few servers"),
    @JsonProperty("replica_silent")
    REPLICA_SILENT(Scope.STREAM, Weight.BAD, "replica silent"),
    @JsonProperty("copies_differ")
    COPIES_DIFFER(Scope.STREAM, Weight.BAD, "copies differ"),
    @JsonProperty("former_member")
    FORMER_MEMBER(Scope.STREAM, Weight.BAD, "former member"),
    @JsonProperty("wrong_placement")
    WRONG_PLACEMENT(Scope.STREAM, Weight.BAD, "wrong placement"),
    @JsonProperty("tag_shared")
    TAG_SHARED(Scope.STREAM, Weight.BAD, "unique tag shared"),
    @JsonProperty("on_fallback")
    ON_FALLBACK(Scope.STREAM, Weight.BAD, "on a fallback"),
    @JsonProperty("on_lent_tags")
    ON_LENT_TAGS(Scope.STREAM, Weight.BAD, "on lent tags"),
    @JsonProperty("config_differs")
    CONFIG_DIFFERS(Scope.STREAM, Weight.BAD, "not as declared"),
    @JsonProperty("origin_silent")
    ORIGIN_SILENT(Scope.STREAM, Weight.BAD, "copies nothing"),
    @JsonProperty("copying_stalled")
    COPYING_STALLED(Scope.STREAM, Weight.BAD, "copying stalled"),
    @JsonProperty("origin_behind")
    ORIGIN_BEHIND(Scope.STREAM, Weight.BAD, "ahead of its origin"),
    @JsonProperty("origin_ahead")
    ORIGIN_AHEAD(Scope.STREAM, Weight.BAD, "behind its origin"),
    @JsonProperty("no_room")
    NO_ROOM(Scope.STREAM, Weight.BAD, "no room"),
    @JsonProperty("stays_behind")
    STAYS_BEHIND(Scope.STREAM, Weight.BAD, "stays behind"),
    @JsonProperty("limit_near")
    LIMIT_NEAR(Scope.STREAM, Weight.BAD, "nearly at its limit"),
    @JsonProperty("beyond_threshold")
    BEYOND_THRESHOLD(Scope.STREAM, Weight.HARMLESS, "beyond its own threshold"),
    @JsonProperty("catching_up")
    CATCHING_UP(Scope.STREAM, Weight.PASSING, "catching up"),
    @JsonProperty("one_site")
    ONE_SITE(Scope.STREAM, Weight.HARMLESS, "in one site only"),
    @JsonProperty("consumer_overtaken")
    CONSUMER_OVERTAKEN(Scope.STREAM, Weight.HARMLESS, "consumer overtaken"),
    @JsonProperty("consumer_not_intact")
    CONSUMER_NOT_INTACT(Scope.STREAM, Weight.HARMLESS, "consumer not intact"),
    @JsonProperty("not_heard")
    NOT_HEARD(Scope.STREAM, Weight.UNCLEAR, "not fully seen"),
    @JsonProperty("leader_away")
    LEADER_AWAY(Scope.STREAM, Weight.HARMLESS, "leader outside its preferred site"),

    @JsonProperty("meta_split")
    META_SPLIT(Scope.CLUSTER, Weight.BAD, "two meta leaders"),
    @JsonProperty("meta_leaderless")
    META_LEADERLESS(Scope.CLUSTER, Weight.BAD, "no meta leader"),
    @JsonProperty("server_double")
    SERVER_DOUBLE(Scope.CLUSTER, Weight.BAD, "two servers with one name"),
    @JsonProperty("server_cut_off")
    SERVER_CUT_OFF(Scope.CLUSTER, Weight.BAD, "cut off"),
    @JsonProperty("server_unknown")
    SERVER_UNKNOWN(Scope.CLUSTER, Weight.BAD, "not in the topology"),
    @JsonProperty("server_silent")
    SERVER_SILENT(Scope.CLUSTER, Weight.BAD, "silent"),
    @JsonProperty("server_left_out")
    SERVER_LEFT_OUT(Scope.CLUSTER, Weight.BAD, "not in the meta group"),
    @JsonProperty("member_unknown")
    MEMBER_UNKNOWN(Scope.CLUSTER, Weight.BAD, "in the meta group but not in the topology"),
    @JsonProperty("storage_full")
    STORAGE_FULL(Scope.CLUSTER, Weight.BAD, "storage full"),
    @JsonProperty("storage_low")
    STORAGE_LOW(Scope.CLUSTER, Weight.BAD, "storage nearly full"),
    @JsonProperty("account_low")
    ACCOUNT_LOW(Scope.CLUSTER, Weight.BAD, "accounts near their limit"),
    @JsonProperty("route_missing")
    ROUTE_MISSING(Scope.CLUSTER, Weight.BAD, "without a route to each other"),
    @JsonProperty("certificate_ends")
    CERTIFICATE_ENDS(Scope.CLUSTER, Weight.BAD, "a certificate ends within 7 days"),
    @JsonProperty("jetstream_off")
    JETSTREAM_OFF(Scope.CLUSTER, Weight.BAD, "without JetStream"),
    @JsonProperty("reserve_runs")
    RESERVE_RUNS(Scope.CLUSTER, Weight.HARMLESS, "a reserve runs"),
    @JsonProperty("meta_behind")
    META_BEHIND(Scope.CLUSTER, Weight.PASSING, "behind in the meta group"),
    @JsonProperty("meta_views_differ")
    META_VIEWS_DIFFER(Scope.CLUSTER, Weight.HARMLESS, "another meta leader named"),
    @JsonProperty("quorum_lowered")
    QUORUM_LOWERED(Scope.CLUSTER, Weight.HARMLESS, "quorum lowered"),
    @JsonProperty("certificate_ends_soon")
    CERTIFICATE_ENDS_SOON(Scope.CLUSTER, Weight.HARMLESS, "a certificate ends within 30 days"),
    @JsonProperty("link_lost")
    LINK_LOST(Scope.CLUSTER, Weight.HARMLESS, "not connected with another cluster"),
    @JsonProperty("links_slow")
    LINKS_SLOW(Scope.CLUSTER, Weight.HARMLESS, "slow links"),
    @JsonProperty("many_groups")
    MANY_GROUPS(Scope.CLUSTER, Weight.HARMLESS, "many replicated streams and consumers"),
    @JsonProperty("restarted")
    RESTARTED(Scope.CLUSTER, Weight.HARMLESS, "restarted"),
    @JsonProperty("evacuated")
    EVACUATED(Scope.CLUSTER, Weight.HARMLESS, "evacuated"),
    @JsonProperty("tags_differ")
    TAGS_DIFFER(Scope.CLUSTER, Weight.HARMLESS, "tags differ"),
    @JsonProperty("versions_differ")
    VERSIONS_DIFFER(Scope.CLUSTER, Weight.HARMLESS, "versions differ"),
    @JsonProperty("settings_differ")
    SETTINGS_DIFFER(Scope.CLUSTER, Weight.HARMLESS, "settings differ"),
    @JsonProperty("meta_leader_away")
    META_LEADER_AWAY(Scope.CLUSTER, Weight.HARMLESS, "meta leader outside its preferred site");

    private enum Scope {
        /** One stream or its consumers. */
        STREAM,
        /** Servers, accounts or the meta group. */
        CLUSTER
    }

    /** What a problem means for the {@link ClusterState}. */
    private enum Weight {
        /** The cluster is degraded. */
        BAD,
        /** The problem resolves by itself. */
        PASSING,
        /** Too little was observed to tell whether there is a problem. */
        UNCLEAR,
        /** Everything still works, or another part of the status accounts for it. */
        HARMLESS
    }

    private final Scope scope;
    private final Weight weight;
    private final String title;

    ProblemKind(Scope scope, Weight weight, String title) {
        this.scope = scope;
        this.weight = weight;
        this.title = title;
    }

    /** The name that messages use. */
    public String title() {
        return title;
    }

    /** Returns whether the problem concerns servers, accounts or the meta group rather than a stream. */
    public boolean ofServers() {
        return scope == Scope.CLUSTER;
    }

    /**
     * Returns whether the headline lists the problem with its servers. It has its own words for the three exceptions.
     */
    boolean named() {
        return scope == Scope.CLUSTER
                && weight == Weight.BAD
                && !List.of(META_SPLIT, META_LEADERLESS, SERVER_SILENT).contains(this);
    }

    /** Returns whether the problem resolves by itself; a cluster with no other problem is not degraded. */
    public boolean passing() {
        return weight == Weight.PASSING;
    }

    /** Returns whether too little was observed to tell whether there is a problem. */
    public boolean unclear() {
        return weight == Weight.UNCLEAR;
    }

    /** Returns whether everything works, so that the problem does not make a cluster degraded. */
    public boolean harmless() {
        return weight == Weight.HARMLESS;
    }
}
