package io.stretchc.drill.random;

import io.stretchc.platform.hash.Sha256;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Decisions of a seed. Each has a name and depends on no other, so that a new decision leaves the old ones of a seed as
 * they were.
 */
record SeededChoices(long seed) {
    /** A number from 0 up to, but not including, {@code limit}. */
    int below(int limit, String decision) {
        long bits = ByteBuffer.wrap(Sha256.bytes(seed + " " + decision)).getLong();
        return (int) Long.remainderUnsigned(bits, limit);
    }

    /** A number between two others, both included. */
    int between(int min, int max, String decision) {
        return min + below(max - min + 1, decision);
    }

    boolean isChosen(int percentChance, String decision) {
        return below(100, decision) < percentChance;
    }

    <T> T oneOf(List<T> choices, String decision) {
        return choices.get(below(choices.size(), decision));
    }
}
