package io.stretchc.real;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What a seed gives to {@link OnePlanIT}. Edits and states are dealt like cards to each round of five seeds (1 to 5, 6 to 10
 * and so on), so every round has all of them, in other combinations.
 */
record OnePlanDraw(int seed, Set<TopologyEdit> edits, State state) {
    static final int SEEDS_PER_ROUND = 5;
    private static final int MAX_EDITS = 4;
    private static final int RUNS_PER_KILL = 4;

    /** What has happened to the cluster before the edit. */
    enum State {
        HEALTHY(3),
        DAMAGED(3),
        DRAINED(4),
        FAILED_OVER(4),
        FAILED_OVER_FOR_NEW_NAMES(4),
        DRAINED_WITH_ARBITERS(6),
        FAILED_OVER_WITHOUT_QUORUM(6);

        /** The others have tests of their own. */
        static final Set<State> DEALT = Collections.unmodifiableSet(EnumSet.range(HEALTHY, FAILED_OVER));

        final int servers;

        State(int servers) {
            this.servers = servers;
        }
    }

    static OnePlanDraw of(int seed) {
        var random = new Random(Math.floorDiv(seed - 1, SEEDS_PER_ROUND));
        List<Set<TopologyEdit>> hands;
        do {
            hands = deal(random);
        } while (!hands.stream().allMatch(OnePlanDraw::isPlayable));
        var states = new ArrayList<>(State.DEALT);
        states.add(states.get(random.nextInt(states.size())));
        Collections.shuffle(states, random);
        int position = Math.floorMod(seed - 1, SEEDS_PER_ROUND);
        return new OnePlanDraw(seed, hands.get(position), states.get(position));
    }

    private static List<Set<TopologyEdit>> deal(Random random) {
        List<Set<TopologyEdit>> hands = IntStream.range(0, SEEDS_PER_ROUND)
                .<Set<TopologyEdit>>mapToObj(position -> EnumSet.noneOf(TopologyEdit.class))
                .toList();
        for (TopologyEdit edit : TopologyEdit.values()) {
            hands.get(random.nextInt(SEEDS_PER_ROUND)).add(edit);
        }
        return hands;
    }

    /** A topology has one version. */
    private static boolean isPlayable(Set<TopologyEdit> hand) {
        return !hand.isEmpty()
                && hand.size() <= MAX_EDITS
                && !hand.containsAll(List.of(TopologyEdit.UPGRADE, TopologyEdit.DIRECT_UPGRADE));
    }

    boolean killsApply() {
        return Math.floorMod(seed, RUNS_PER_KILL) == 1;
    }

    /** As on another runner of a pipeline. */
    boolean losesJournal() {
        return Math.floorMod(seed, 2 * RUNS_PER_KILL) == 1;
    }

    @Override
    public String toString() {
        String loss = losesJournal() ? ", journal lost" : "";
        return "seed " + seed + ": " + edits + ", " + state + (killsApply() ? ", killed" + loss : "");
    }
}
