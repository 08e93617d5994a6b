package io.stretchc.cluster.status;

import io.stretchc.platform.text.Messages;
import java.util.Collection;
import java.util.List;

/** Formats sanitized names without backticks, for tables and summary lines. */
public final class DisplayedNames {
    private static final int MAX_LISTED = 6;
    private static final int LISTED_IF_ABBREVIATED = 4;

    private DisplayedNames() {}

    /** Joins names with commas. A long list ends with "and N more". */
    public static String list(Collection<?> names) {
        List<String> sanitized =
                names.stream().map(name -> Messages.sanitize(name.toString())).toList();
        return Messages.joinAbbreviated(sanitized, MAX_LISTED, LISTED_IF_ABBREVIATED);
    }

    /** Lists names after their noun, as in {@code servers us_1, us_2}. */
    public static String list(String noun, Collection<?> names) {
        return noun + (names.size() == 1 ? " " : "s ") + list(names);
    }

    /** Returns {@code ACCOUNT/STREAM}. */
    public static String stream(String account, String name) {
        return Messages.sanitize(account) + "/" + Messages.sanitize(name);
    }
}
