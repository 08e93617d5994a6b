package io.stretchc.language.jetstream;

import java.util.List;

/** Compares subjects that may have wildcards. */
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

    public static boolean hasWildcard(String subject) {
        return tokens(subject).stream().anyMatch(token -> token.equals("*") || token.equals(">"));
    }

    private static List<String> tokens(String subject) {
        return List.of(subject.split("\\.", -1));
    }
}
