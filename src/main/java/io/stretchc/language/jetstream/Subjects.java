package io.stretchc.language.jetstream;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Checks and compares subjects that may have wildcards. */
public final class Subjects {
    private Subjects() {}

    /** Returns whether each subject that matches the narrow pattern also matches the wide one. */
    public static boolean covers(String wide, String narrow) {
        List<String> wideTokens = tokens(wide);
        List<String> narrowTokens = tokens(narrow);
        for (int i = 0; i < wideTokens.size() && i < narrowTokens.size(); i++) {
            String token = wideTokens.get(i);
            if (token.equals(">")) {
                return true;
            }
            boolean matches = token.equals("*") ? !narrowTokens.get(i).equals(">") : token.equals(narrowTokens.get(i));
            if (!matches) {
                return false;
            }
        }
        return wideTokens.size() == narrowTokens.size();
    }

    /** Returns the subjects that none of the patterns covers completely. */
    public static List<String> findUncovered(List<String> subjects, List<String> patterns) {
        return subjects.stream()
                .filter(subject -> patterns.stream().noneMatch(pattern -> covers(pattern, subject)))
                .toList();
    }

    /** Returns whether some subject matches both patterns. */
    public static boolean overlap(String first, String second) {
        var trie = new SubjectTrie<String>();
        trie.add(first, first);
        return trie.findOverlap(second) != null;
    }

    /** Returns the pattern for exactly the subjects that match both patterns; empty if there are none. */
    public static Optional<String> intersect(String first, String second) {
        if (!overlap(first, second)) {
            return Optional.empty();
        }
        List<String> firstTokens = tokens(first);
        List<String> secondTokens = tokens(second);
        var common = new ArrayList<String>();
        for (int i = 0; i < Math.max(firstTokens.size(), secondTokens.size()); i++) {
            String one = i < firstTokens.size() ? firstTokens.get(i) : ">";
            String other = i < secondTokens.size() ? secondTokens.get(i) : ">";
            common.add(covers(one, other) ? other : one);
        }
        return Optional.of(String.join(".", common));
    }

    /** Returns the narrowest pattern that covers both. */
    public static String widen(String first, String second) {
        List<String> firstTokens = tokens(first);
        List<String> secondTokens = tokens(second);
        int length = Math.min(firstTokens.size(), secondTokens.size());
        var wide = new ArrayList<String>();
        for (int i = 0; i < length; i++) {
            wide.add(firstTokens.get(i).equals(secondTokens.get(i)) ? firstTokens.get(i) : "*");
        }
        if (firstTokens.size() != secondTokens.size()
                || firstTokens.get(length - 1).equals(">")
                || secondTokens.get(length - 1).equals(">")) {
            wide.set(length - 1, ">");
        }
        return String.join(".", wide);
    }

    /** Returns the first two subjects of a list that are in a relation, such as {@link #covers}. */
    public static Optional<List<String>> findPair(List<String> subjects, BiPredicate<String, String> relation) {
        for (int first = 0; first < subjects.size(); first++) {
            for (int second = 0; second < subjects.size(); second++) {
                if (first != second && relation.test(subjects.get(first), subjects.get(second))) {
                    return Optional.of(List.of(subjects.get(first), subjects.get(second)));
                }
            }
        }
        return Optional.empty();
    }

    public static boolean hasWildcard(String subject) {
        return tokens(subject).stream().anyMatch(token -> token.equals("*") || token.equals(">"));
    }

    public static boolean isValid(String subject) {
        String[] tokens = subject.split("\\.", -1);
        for (int i = 0; i < tokens.length; i++) {
            String token = tokens[i];
            boolean validToken = !token.isEmpty() && token.codePoints().noneMatch(Subjects::isWhitespace);
            boolean misplacedFullWildcard = token.equals(">") && i < tokens.length - 1;
            if (misplacedFullWildcard || !validToken) {
                return false;
            }
        }
        return true;
    }

    /** Includes Unicode spaces: in permissions, nats-server reads the text after one as a queue group (2.9 to 2.15). */
    private static boolean isWhitespace(int codePoint) {
        return codePoint <= ' ' || codePoint == 0x85 || Character.isSpaceChar(codePoint);
    }

    private static List<String> tokens(String subject) {
        return List.of(subject.split("\\.", -1));
    }
}
