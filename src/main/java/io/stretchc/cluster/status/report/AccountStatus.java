package io.stretchc.cluster.status.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.status.checks.AccountChecks;
import io.stretchc.cluster.status.checks.CheckContext;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An account of a cluster in operator mode, in the JSON and the metrics of {@code status}.
 *
 * @param name the name under which it is displayed
 * @param expires when its JWT expires, in ISO 8601; null if it does not
 */
public record AccountStatus(
        @JsonProperty("id") String id,
        @JsonProperty("name") String name,
        @JsonProperty("status") AccountState.Status status,
        @JsonProperty("expires") @Nullable String expires) {
    public static List<AccountStatus> of(CheckContext context) {
        return AccountChecks.withStreams(context).stream()
                .map(account -> new AccountStatus(
                        account.id(),
                        context.snapshot().accountName(account.id()),
                        account.status(),
                        Objects.toString(account.expires(), null)))
                .toList();
    }
}
