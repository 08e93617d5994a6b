package io.stretchc.release;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.Recovery;
import io.stretchc.language.topology.ServerVersion;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ways to give a meta group its quorum back after members are lost, and on which nats-server version each works, as
 * follows from the facts about elections in {@link ServerFact}.
 */
public enum Technique {
    /** Empty servers with new names, as many as votes are missing. */
    @JsonProperty("arbiter")
    ARBITER("arbiter"),
    /** Empty servers with new names, one for each lost server, all up together. */
    @JsonProperty("new_servers")
    NEW_SERVERS("new servers"),
    /** Empty servers with the names of the lost ones. */
    @JsonProperty("stand_ins")
    STAND_INS("stand-ins"),
    /** The servers are told to make do with a smaller quorum for five minutes; no new server. */
    @JsonProperty("rescue")
    RESCUE("rescue");

    private final String title;

    Technique(String title) {
        this.title = title;
    }

    /** The name that messages use. */
    public String title() {
        return title;
    }

    /** The word for it on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The technique that a topology names; null if the plan decides. */
    public static @Nullable Technique of(Recovery recovery) {
        return recovery == Recovery.AUTO ? null : valueOf(recovery.name());
    }

    /** Returns whether the technique works on this version. */
    public boolean worksOn(ServerVersion v) {
        return switch (this) {
            case ARBITER -> !ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(v);
            case NEW_SERVERS -> !ServerFact.UNKNOWN_VOTES_IGNORED.isTrueFor(v);
            case STAND_INS -> ServerFact.SUPPORTED.isTrueFor(v);
            case RESCUE -> ServerFact.META_RESCUE.isTrueFor(v);
        };
    }

    /**
     * How many further servers the technique takes.
     *
     * @param members size of the meta group before the loss
     * @param alive members that are left
     */
    public int serversNeeded(ServerVersion v, int members, int alive) {
        int missingVotes = Math.max(0, Quorum.of(members) - alive);
        int lost = members - alive;
        return switch (this) {
            case ARBITER -> joining(members, alive);
            case NEW_SERVERS -> lost;
            case STAND_INS -> ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(v) ? lost : missingVotes;
            case RESCUE -> 0;
        };
    }

    /**
     * Servers with new names become members themselves, so that the group needs more votes once they are in: with 3 of 6
     * alive one is enough (4 of 7), with 2 of 5 it takes two (4 of 7).
     */
    private static int joining(int members, int alive) {
        int more = 0;
        while (alive + more < Quorum.of(members + more)) {
            more++;
        }
        return more;
    }

    /** The technique that this version calls for when everything is at hand: the fewest new servers, no data at risk. */
    public static Technique bestOn(ServerVersion v) {
        return Stream.of(RESCUE, ARBITER, NEW_SERVERS)
                .filter(t -> t.worksOn(v))
                .findFirst()
                .orElse(STAND_INS);
    }
}
