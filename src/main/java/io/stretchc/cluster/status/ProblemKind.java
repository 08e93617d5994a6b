package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The kinds of problems, the worst first: those of streams, then those of servers and of the meta group. */
public enum ProblemKind {
    @JsonProperty("leader_behind")
    LEADER_BEHIND("leader lacks messages"),
    @JsonProperty("went_back")
    WENT_BACK("went back"),
    @JsonProperty("no_copy")
    NO_COPY("no copy alive"),
    @JsonProperty("not_served")
    NOT_SERVED("not served"),
    @JsonProperty("out_of_reach")
    OUT_OF_REACH("copy out of reach"),
    @JsonProperty("no_leader")
    NO_LEADER("no leader"),
    @JsonProperty("rest_silent")
    REST_SILENT("only empty copies answer"),
    @JsonProperty("not_there")
    NOT_THERE("declared, missing"),
    @JsonProperty("not_listed")
    NOT_LISTED("not listed"),
    @JsonProperty("consumer_away")
    CONSUMER_AWAY("consumer away"),
    @JsonProperty("release_too_old")
    RELEASE_TOO_OLD("release too old"),
    @JsonProperty("replicas_missing")
    REPLICAS_MISSING("replicas missing"),
    @JsonProperty("too_few_servers")
    TOO_FEW_SERVERS("too few servers"),
    @JsonProperty("replica_silent")
    REPLICA_SILENT("replica silent"),
    @JsonProperty("copies_differ")
    COPIES_DIFFER("copies differ"),
    @JsonProperty("former_member")
    FORMER_MEMBER("former member"),
    @JsonProperty("wrong_placement")
    WRONG_PLACEMENT("wrong placement"),
    @JsonProperty("tag_shared")
    TAG_SHARED("unique tag shared"),
    @JsonProperty("on_fallback")
    ON_FALLBACK("on a fallback"),
    @JsonProperty("on_lent_tags")
    ON_LENT_TAGS("on lent tags"),
    @JsonProperty("config_differs")
    CONFIG_DIFFERS("not as declared"),
    @JsonProperty("origin_silent")
    ORIGIN_SILENT("copies nothing"),
    @JsonProperty("copying_stalled")
    COPYING_STALLED("copying stalled"),
    @JsonProperty("origin_behind")
    ORIGIN_BEHIND("ahead of its origin"),
    @JsonProperty("origin_ahead")
    ORIGIN_AHEAD("behind its origin"),
    @JsonProperty("no_room")
    NO_ROOM("no room"),
    @JsonProperty("stays_behind")
    STAYS_BEHIND("stays behind"),
    @JsonProperty("limit_near")
    LIMIT_NEAR("nearly at its limit"),
    @JsonProperty("beyond_threshold")
    BEYOND_THRESHOLD("beyond its own threshold", Weight.HARMLESS),
    @JsonProperty("catching_up")
    CATCHING_UP("catching up", Weight.PASSING),
    @JsonProperty("one_site")
    ONE_SITE("in one site only", Weight.HARMLESS),
    @JsonProperty("consumer_overtaken")
    CONSUMER_OVERTAKEN("consumer overtaken", Weight.HARMLESS),
    @JsonProperty("consumer_not_intact")
    CONSUMER_NOT_INTACT("consumer not intact", Weight.HARMLESS),
    @JsonProperty("not_heard")
    NOT_HEARD("not fully seen", Weight.UNCLEAR),
    @JsonProperty("leader_away")
    LEADER_AWAY("leader outside its preferred site", Weight.HARMLESS),

    @JsonProperty("meta_split")
    META_SPLIT("two meta leaders"),
    @JsonProperty("meta_leaderless")
    META_LEADERLESS("no meta leader"),
    @JsonProperty("server_double")
    SERVER_DOUBLE("two servers with one name"),
    @JsonProperty("server_cut_off")
    SERVER_CUT_OFF("cut off"),
    @JsonProperty("server_unknown")
    SERVER_UNKNOWN("not in the topology"),
    @JsonProperty("server_silent")
    SERVER_SILENT("silent"),
    @JsonProperty("server_left_out")
    SERVER_LEFT_OUT("not in the meta group"),
    @JsonProperty("member_unknown")
    MEMBER_UNKNOWN("in the meta group but not in the topology"),
    @JsonProperty("storage_full")
    STORAGE_FULL("storage full"),
    @JsonProperty("storage_low")
    STORAGE_LOW("storage nearly full"),
    @JsonProperty("account_low")
    ACCOUNT_LOW("accounts near their limit"),
    @JsonProperty("route_missing")
    ROUTE_MISSING("without a route to each other"),
    @JsonProperty("certificate_ends")
    CERTIFICATE_ENDS("a certificate ends within 7 days"),
    @JsonProperty("jetstream_off")
    JETSTREAM_OFF("without JetStream"),
    @JsonProperty("reserve_runs")
    RESERVE_RUNS("a reserve runs", Weight.HARMLESS),
    @JsonProperty("meta_behind")
    META_BEHIND("behind in the meta group", Weight.PASSING),
    @JsonProperty("meta_views_differ")
    META_VIEWS_DIFFER("another meta leader named", Weight.HARMLESS),
    @JsonProperty("quorum_lowered")
    QUORUM_LOWERED("quorum lowered", Weight.HARMLESS),
    @JsonProperty("certificate_ends_soon")
    CERTIFICATE_ENDS_SOON("a certificate ends within 30 days", Weight.HARMLESS),
    @JsonProperty("link_lost")
    LINK_LOST("not connected with another cluster", Weight.HARMLESS),
    @JsonProperty("links_slow")
    LINKS_SLOW("slow links", Weight.HARMLESS),
    @JsonProperty("many_groups")
    MANY_GROUPS("many replicated streams and consumers", Weight.HARMLESS),
    @JsonProperty("restarted")
    RESTARTED("restarted", Weight.HARMLESS),
    @JsonProperty("evacuated")
    EVACUATED("evacuated", Weight.HARMLESS),
    @JsonProperty("tags_differ")
    TAGS_DIFFER("tags differ", Weight.HARMLESS),
    @JsonProperty("versions_differ")
    VERSIONS_DIFFER("versions differ", Weight.HARMLESS),
    @JsonProperty("settings_differ")
    SETTINGS_DIFFER("settings differ", Weight.HARMLESS),
    @JsonProperty("meta_leader_away")
    META_LEADER_AWAY("meta leader outside its preferred site", Weight.HARMLESS);

    /** What a problem means for the state of the cluster. */
    private enum Weight {
        BAD,
        /** It resolves by itself. */
        PASSING,
        /** Too little was seen to say whether there is a problem. */
        UNCLEAR,
        /** Everything works as it is, or another part of the status judges it. */
        HARMLESS
    }

    private final String title;
    private final Weight weight;

    ProblemKind(String title) {
        this(title, Weight.BAD);
    }

    ProblemKind(String title, Weight weight) {
        this.title = title;
        this.weight = weight;
    }

    /** The name that messages use. */
    public String title() {
        return title;
    }

    /** Returns whether it is a problem of servers or of the meta group, and not of a stream. */
    public boolean ofServers() {
        return compareTo(META_SPLIT) >= 0;
    }

    /** Returns whether a headline names the servers that have it; it counts the silent ones, and names the leaders. */
    boolean named() {
        return compareTo(SERVER_DOUBLE) >= 0 && weight == Weight.BAD && this != SERVER_SILENT;
    }

    /** Returns whether the problem resolves by itself; a cluster with no other problem is not degraded. */
    public boolean passing() {
        return weight == Weight.PASSING;
    }

    /** Returns whether too little was seen to say whether there is a problem. */
    public boolean unclear() {
        return weight == Weight.UNCLEAR;
    }

    /** Returns whether everything works, so that the problem does not make a cluster degraded. */
    public boolean harmless() {
        return weight == Weight.HARMLESS;
    }
}
