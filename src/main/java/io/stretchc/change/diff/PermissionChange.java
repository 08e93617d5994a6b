package io.stretchc.change.diff;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A changed rule that grants or denies access to subjects. Its values are complete, and empty if it is not set.
 *
 * @param user the name or public nkey of the user; null for a rule of the account
 * @param rule such as {@code publish.deny}, {@code default_permissions.publish.allow} or {@code exports}
 */
public record PermissionChange(
        @JsonProperty("account") String account,
        @JsonProperty("user") @Nullable String user,
        @JsonProperty("rule") String rule,
        @JsonProperty("before") List<String> before,
        @JsonProperty("after") List<String> after) {
    private static final int MAX_LISTED = 6;

    /** Returns whether the rule lists the only subjects that are allowed. */
    @JsonIgnore
    public boolean isAllowList() {
        return rule.endsWith(".allow");
    }

    /** Lists the old values with the given formatter; empty if the rule was not set. */
    public String describeBefore(Function<List<String>, String> formatter) {
        return describe(before, after, formatter);
    }

    /** Lists the new values with the given formatter; empty if the rule is not set. */
    public String describeAfter(Function<List<String>, String> formatter) {
        return describe(after, before, formatter);
    }

    /** Of a long list, only the values that the other side lacks are shown, so that they cannot be cut off. */
    private static String describe(
            List<String> values, List<String> otherValues, Function<List<String>, String> formatter) {
        if (values.isEmpty()) {
            return "";
        }
        List<String> differing =
                values.stream().filter(value -> !otherValues.contains(value)).toList();
        int unchanged = values.size() - differing.size();
        if (values.size() <= MAX_LISTED || unchanged == 0) {
            return formatter.apply(values);
        }
        return (differing.isEmpty() ? "" : formatter.apply(differing) + ", plus ") + unchanged + " unchanged";
    }
}
