package io.stretchc.language.diag;

import io.stretchc.platform.text.Messages;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Suggests the known name that a mistyped name most likely means. */
public final class NameSuggester {
    private static final int MIN_PREFIX_LENGTH = 4;
    private static final int MAX_NAME_LENGTH = 64;

    private NameSuggester() {}

    /**
     * Returns the closest known name if it is close enough to be a typing mistake: at most a third of the letters
     * differ, or one name is a prefix of the other ({@code store_directory}).
     */
    public static Optional<String> findClosest(String typed, Collection<String> known) {
        if (typed.length() > MAX_NAME_LENGTH) {
            return Optional.empty();
        }
        String best = null;
        int bestDistance = Math.max(1, typed.length() / 3) + 1;
        for (String candidate : known) {
            int distance = editDistance(normalize(typed), normalize(candidate));
            if (distance < bestDistance) {
                bestDistance = distance;
                best = candidate;
            }
        }
        return best != null
                ? Optional.of(best)
                : known.stream()
                        .filter(k -> isPrefixOfOther(normalize(typed), normalize(k)))
                        .findFirst();
    }

    /** Returns " Did you mean `name`?" for appending to a message, or the empty string if no name is close. */
    public static String didYouMean(String typed, Collection<String> known) {
        return findClosest(typed, known)
                .map(n -> " Did you mean " + Messages.quote(n) + "?")
                .orElse("");
    }

    private static boolean isPrefixOfOther(String first, String second) {
        return Math.min(first.length(), second.length()) >= MIN_PREFIX_LENGTH
                && (first.startsWith(second) || second.startsWith(first));
    }

    private static String normalize(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
    }

    /**
     * The optimal string alignment distance: inserting, deleting, replacing a letter, or swapping two neighbours,
     * counts as one each.
     */
    private static int editDistance(String first, String second) {
        // distances[i][j] is the distance between the prefixes of lengths i and j.
        int[][] distances = new int[first.length() + 1][second.length() + 1];
        for (int i = 0; i <= first.length(); i++) {
            for (int j = 0; j <= second.length(); j++) {
                if (i == 0 || j == 0) {
                    distances[i][j] = i + j;
                    continue;
                }
                int byInsertionOrDeletion = Math.min(distances[i - 1][j], distances[i][j - 1]) + 1;
                int byReplacement = distances[i - 1][j - 1] + (first.charAt(i - 1) == second.charAt(j - 1) ? 0 : 1);
                distances[i][j] = Math.min(byInsertionOrDeletion, byReplacement);
                boolean areSwapped = i > 1
                        && j > 1
                        && first.charAt(i - 1) == second.charAt(j - 2)
                        && first.charAt(i - 2) == second.charAt(j - 1);
                if (areSwapped) {
                    distances[i][j] = Math.min(distances[i][j], distances[i - 2][j - 2] + 1);
                }
            }
        }
        return distances[first.length()][second.length()];
    }
}
