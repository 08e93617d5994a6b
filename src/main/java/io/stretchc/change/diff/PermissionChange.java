package io.stretchc.change.diff;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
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
        @JsonProperty("after") List<String> after) {}
