package io.stretchc.cluster.snapshot;

import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes gaps for display: accounts have their names, and those that share a reason share a line. */
public final class DisplayedGaps {
    private static final int MAX_LISTED = 5;
    private static final int LISTED_IF_ABBREVIATED = 3;

    private static final String MISSING_CREDENTIALS =
            "no credentials, so their streams and consumers without a reachable"
                    + " replica cannot be detected. To include an account, pass `--account-context ACCOUNT=NAME`.";

    private DisplayedGaps() {}

    /** Returns sanitized lines such as {@code server us_1: unreachable} for some gaps of a snapshot. */
    public static List<String> describe(ClusterSnapshot snapshot, List<Gap> gaps) {
        // An account that rejects its credentials has a gap for that, which says more.
        Set<String> withOtherGap = gaps.stream()
                .filter(gap -> !gap.isMissingCredentials())
                .flatMap(gap -> gap.account().stream())
                .collect(Collectors.toSet());
        var groups = new LinkedHashMap<Object, List<Gap>>();
        for (Gap gap : gaps) {
            if (!gap.isMissingCredentials()
                    || gap.account().filter(withOtherGap::contains).isEmpty()) {
                groups.computeIfAbsent(groupOf(gap), key -> new ArrayList<>()).add(gap);
            }
        }
        return groups.values().stream().map(group -> toLine(snapshot, group)).toList();
    }

    private static Object groupOf(Gap gap) {
        if (gap.isMissingCredentials()) {
            return MISSING_CREDENTIALS;
        }
        return gap.kind() == Gap.Kind.ACCOUNT ? gap.reason() : gap;
    }

    private static String toLine(ClusterSnapshot snapshot, List<Gap> group) {
        Gap first = group.get(0);
        if (group.size() == 1) {
            return Messages.sanitize(first.subjectWithName(snapshot::accountName)) + ": "
                    + Messages.sanitizeSentence(first.reason());
        }
        List<String> names = group.stream()
                .flatMap(gap -> gap.account().stream())
                .map(id -> Messages.sanitize(snapshot.accountName(id)))
                .sorted()
                .toList();
        String reason = first.isMissingCredentials() ? MISSING_CREDENTIALS : Messages.sanitizeSentence(first.reason());
        return names.size() + " accounts (" + Messages.joinAbbreviated(names, MAX_LISTED, LISTED_IF_ABBREVIATED) + "): "
                + reason;
    }
}
