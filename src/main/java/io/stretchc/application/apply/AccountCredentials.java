package io.stretchc.application.apply;

import io.stretchc.application.session.LiveAccounts;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Checks that {@code apply} can act in the accounts in which its plan changes streams. */
public record AccountCredentials(ApplyCluster cluster, Collection<String> accounts) {
    /**
     * Refuses if an account has no credentials.
     *
     * @param alternative a further remedy, on a line of its own; may be empty
     */
    public void requirePresent(String alternative) throws ApplyFailure, QueryFault {
        LiveAccounts live = cluster.accounts();
        List<String> missing = accounts.stream()
                .filter(account -> !live.hasCredentials(account))
                .map(live::describeMissingCredentials)
                .toList();
        if (!missing.isEmpty()) {
            throw ApplyFailure.refused(
                    ApplyFailure.Reason.CREDENTIALS_MISSING,
                    "the plan changes streams in accounts without credentials\n\nNo changes were made.\n\n%s%s",
                    missing.stream().map(Messages::toOneLine).collect(Collectors.joining("\n")),
                    alternative);
        }
    }

    /** Connects to each account. A rejection is tolerated for an account that the plan may be adding. */
    public void requireAccepted(Predicate<String> mayBeNew) throws QueryFault {
        for (String account : accounts) {
            try {
                cluster.account(account);
            } catch (QueryFault e) {
                if (!mayBeNew.test(account)) {
                    throw e;
                }
            }
        }
    }
}
