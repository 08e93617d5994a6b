package io.stretchc.drill.random;

import io.stretchc.platform.hash.Sha256;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Makes pseudo-random decisions. Each depends only on the seed and its own name, so that adding a decision does not
 * change the others.
 */
record SeededChoices(long seed) {
    /** Returns a number from 0 up to, but not including, {@code limit}. */
    int below(int limit, String decision) {
        long bits = ByteBuffer.wrap(Sha256.bytes(seed + " " + decision)).getLong();
        return (int) Long.remainderUnsigned(bits, limit);
    }

    /** Returns a number from {@code min} to {@code max}, both included. */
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
