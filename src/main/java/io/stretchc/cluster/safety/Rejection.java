package io.stretchc.cluster.safety;

import io.stretchc.platform.text.Messages;
import java.util.List;

/**
 * The reason why a server would not load something when it starts.
 *
 * @param subject what it would not load, such as "stream `APP/ORDERS`"
 * @param clause the rule or limit that it violates
 */
public record Rejection(Cause cause, String subject, String clause) {
    private static final int MAX_LISTED = 10;

    /** What has the rule. */
    public enum Cause {
        VERSION,
        ACCOUNT_LIMIT,
        SERVER_LIMIT
    }

    /** Names the first few rejections with their reasons, and counts the rest. */
    public static String summarize(List<Rejection> rejections) {
        List<String> entries = rejections.stream()
                .map(rejection -> rejection.subject + " (" + rejection.clause + ")")
                .distinct()
                .toList();
        return Messages.joinAbbreviated(entries, MAX_LISTED, MAX_LISTED);
    }
}
