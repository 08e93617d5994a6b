package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.release.Quorum;
import java.util.Set;

/**
 * Voters of a meta group, counted by kind.
 *
 * @param size the size of the group, as its members count it
 * @param lowest the lowest quorum among members with a lowered one
 * @param lowered the number of members with a log that is not empty and a lowered quorum
 * @param natural the number of members with a log that is not empty
 * @param blank the number of members with an empty log
 * @param strangers the number of empty servers that the group does not know
 */
record ElectionModel(Generation generation, int size, int lowest, int lowered, int natural, int blank, int strangers) {
    /** Counts the votes that matter. */
    static ElectionModel of(World world, Set<ServerName> voters) {
        Meta meta = world.meta();
        boolean lowers = world.generation() == Generation.RESCUE;
        int lowered = 0;
        int natural = 0;
        int blank = 0;
        int strangers = 0;
        int lowest = meta.quorum();
        for (ServerName voter : voters) {
            if (!meta.peers().contains(voter)) {
                strangers += world.removed().contains(voter) ? 0 : 1;
            } else if (!meta.informed().contains(voter)) {
                blank++;
            } else if (lowers && meta.rescue().containsKey(voter)) {
                lowered++;
                lowest = Math.min(lowest, meta.rescue().getOrDefault(voter, lowest));
            } else {
                natural++;
            }
        }
        return new ElectionModel(world.generation(), meta.size(), lowest, lowered, natural, blank, strangers);
    }

    /** Returns whether one of them can win an election, for which a member must know of the group. */
    boolean elects() {
        int informed = lowered + natural;
        if (informed == 0) {
            return false;
        }
        int quorum = lowered > 0 ? Math.min(lowest, Quorum.of(size)) : Quorum.of(size);
        return votes() >= quorum;
    }

    private int votes() {
        int informed = lowered + natural;
        int all = informed + blank + (generation.countsStrangers() ? strangers : 0);
        return generation == Generation.EVERY_VOTE || all >= size ? all : informed;
    }

    /** Returns whether they can split into two parts that both elect a leader. More voters never hurt: each part gets all that the other does not have. */
    boolean splits() {
        for (int l = 0; l <= lowered; l++) {
            for (int n = 0; n <= natural; n++) {
                for (int b = 0; b <= blank; b++) {
                    for (int s = 0; s <= strangers; s++) {
                        if (part(l, n, b, s).elects()
                                && part(lowered - l, natural - n, blank - b, strangers - s)
                                        .elects()) {
                            return true;
                        }
                    }
                }
            }
        }
        return false;
    }

    private ElectionModel part(int l, int n, int b, int s) {
        return new ElectionModel(generation, size, lowest, l, n, b, s);
    }
}
