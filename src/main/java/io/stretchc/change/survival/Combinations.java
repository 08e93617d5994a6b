package io.stretchc.change.survival;

import java.util.Arrays;
import java.util.stream.Stream;

/** Enumerates the subsets of a given size, in lexicographic order. */
final class Combinations {
    private Combinations() {}

    /** Returns the subsets of {@code 0 .. n-1} with {@code size} elements. */
    static Stream<int[]> of(int n, int size) {
        int[] first = new int[size];
        Arrays.setAll(first, i -> i);
        return Stream.iterate(first, s -> next(s, n)).limit(count(n, size));
    }

    /** Returns the binomial coefficient; {@link Long#MAX_VALUE} if it overflows. */
    static long count(int n, int size) {
        long count = 1;
        for (int i = 1; i <= Math.min(size, n - size); i++) {
            long factor = (long) n - Math.min(size, n - size) + i;
            if (count > Long.MAX_VALUE / factor) {
                return Long.MAX_VALUE;
            }
            count = count * factor / i;
        }
        return size > n ? 0 : count;
    }

    /** Returns the successor of a subset, which must not be the last. */
    private static int[] next(int[] set, int n) {
        int[] next = set.clone();
        int i = set.length - 1;
        while (set[i] == n - set.length + i) {
            i--;
        }
        next[i]++;
        for (int j = i + 1; j < set.length; j++) {
            next[j] = next[j - 1] + 1;
        }
        return next;
    }
}
