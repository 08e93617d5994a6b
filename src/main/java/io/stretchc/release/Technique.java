package io.stretchc.release;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.Recovery;
import io.stretchc.language.topology.ServerVersion;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The techniques that restore the meta group's quorum after members are lost. Which of them work depends on the
 * nats-server version, through the election rules in {@link ServerFact}.
 */
public enum Technique {
    /** Starts empty servers with new names, just enough to supply the missing votes. */
    @JsonProperty("arbiter")
    ARBITER("arbiter"),
    /** Starts one empty server with a new name for each lost server, all at the same time. */
    @JsonProperty("new_servers")
    NEW_SERVERS("new servers"),
    /** Starts empty servers under the names of the lost ones. */
    @JsonProperty("stand_ins")
    STAND_INS("stand-ins"),
    /** Lowers the quorum for five minutes with META.RESCUE, and needs no additional server. */
    @JsonProperty("rescue")
    RESCUE("rescue");

    private final String title;

    Technique(String title) {
        this.title = title;
    }

    /** Returns the name for use in messages. */
    public String title() {
        return title;
    }

    /** Returns the name for use on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the technique that a topology declares, or null if the planner is to choose. */
    public static @Nullable Technique of(Recovery recovery) {
        return recovery == Recovery.AUTO ? null : valueOf(recovery.name());
    }

    /** Returns whether the technique restores the quorum on this version. */
    public boolean worksOn(ServerVersion version) {
        return switch (this) {
            case ARBITER -> !ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(version);
            case NEW_SERVERS -> !ServerFact.UNKNOWN_VOTES_IGNORED.isTrueFor(version);
            case STAND_INS -> ServerFact.SUPPORTED.isTrueFor(version);
            case RESCUE -> ServerFact.META_RESCUE.isTrueFor(version);
        };
    }

    /**
     * Returns how many additional servers the technique needs.
     *
     * @param members the size of the meta group before the loss
     * @param alive the number of surviving members
     */
    public int serversNeeded(ServerVersion version, int members, int alive) {
        int missingVotes = Math.max(0, Quorum.of(members) - alive);
        int lost = members - alive;
        return switch (this) {
            case ARBITER -> arbitersNeeded(members, alive);
            case NEW_SERVERS -> lost;
            case STAND_INS -> ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(version) ? lost : missingVotes;
            case RESCUE -> 0;
        };
    }

    /**
     * Arbiters join the group, which raises its quorum. With 3 of 6 members alive, one arbiter is enough (4 of 7); with
     * 2 of 5, two are needed (4 of 7).
     */
    private static int arbitersNeeded(int members, int alive) {
        int arbiters = 0;
        while (!Quorum.isReached(alive + arbiters, members + arbiters)) {
            arbiters++;
        }
        return arbiters;
    }

    /** Returns the preferred technique for a version: the one that needs the fewest servers and risks no data. */
    public static Technique bestOn(ServerVersion version) {
        return Stream.of(RESCUE, ARBITER, NEW_SERVERS)
                .filter(t -> t.worksOn(version))
                .findFirst()
                .orElse(STAND_INS);
    }
}
