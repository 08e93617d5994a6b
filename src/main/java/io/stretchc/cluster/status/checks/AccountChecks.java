package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV409;
import static io.stretchc.cluster.status.checks.FindingCollector.text;

import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.DisplayedNames;
import io.stretchc.cluster.status.ProblemKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that the accounts that have streams can be used. */
public final class AccountChecks {
    private static final int EXPIRY_WARNING_DAYS = 30;

    private AccountChecks() {}

    /** Returns the accounts of a cluster in operator mode that have streams, whether or not those run. */
    public static List<AccountState> withStreams(CheckContext context) {
        Set<String> ids =
                context.snapshot().streams().stream().map(StreamState::account).collect(Collectors.toSet());
        return context.snapshot().accounts().stream()
                .filter(account -> ids.contains(account.id()) || account.hasStoppedStreams())
                .toList();
    }

    /** Returns whether the state of its account explains a stream, so that no election or catch-up is to be expected. */
    public static boolean explains(ClusterSnapshot snapshot, StreamState stream) {
        return snapshot.account(stream.account())
                .filter(account -> account.hasStoppedStreams()
                        || (!account.isActive() && stream.live().leader() == null))
                .isPresent();
    }

    static void checkUsable(CheckContext context, FindingCollector findings) {
        ClusterSnapshot snapshot = context.snapshot();
        if (!snapshot.accounts().isEmpty() && snapshot.meta().live().leader() == null && !snapshot.hasNoMetaGroup()) {
            findings.addUnknown(IV409, "accounts", "Deleted accounts cannot be detected without a meta leader.");
        }
        for (AccountState account : withStreams(context)) {
            String name = context.snapshot().accountName(account.id());
            String names = account.stoppedStreams().isEmpty()
                    ? ""
                    : " (" + DisplayedNames.list(account.stoppedStreams()) + ")";
            String stopped = "Its streams" + names + " are stopped, and their data is still on the servers.";
            switch (account.status()) {
                case ACTIVE -> {}
                case EXPIRED ->
                    findings.addAccountProblem(
                            IV409, ProblemKind.ACCOUNT_EXPIRED, account.id(), text("""
                        Account `%s` has expired%s. Its clients are refused, and a server that restarts no longer runs
                        its streams.""", name, describeExpiry(account)));
                case DELETED ->
                    findings.addAccountProblem(
                            IV409,
                            ProblemKind.ACCOUNT_DELETED,
                            account.id(),
                            text("Account `%s` was deleted. %s", name, stopped));
                case JETSTREAM_DISABLED ->
                    findings.addAccountProblem(
                            IV409,
                            ProblemKind.ACCOUNT_WITHOUT_JETSTREAM,
                            account.id(),
                            text("The JWT of account `%s` no longer enables JetStream. %s", name, stopped));
                case NOT_LOADED ->
                    findings.addAccountProblem(
                            IV409,
                            ProblemKind.ACCOUNT_NOT_LOADED,
                            account.id(),
                            text(
                                    "Account `%s` has expired or was deleted: the servers cannot load it. %s",
                                    name, stopped));
            }
        }
    }

    private static String describeExpiry(AccountState account) {
        return account.expires() == null ? "" : " (" + account.expires() + ")";
    }

    /** Warns in one line of the accounts that expire soon, by the servers' clocks. */
    static void checkExpiry(CheckContext context, FindingCollector findings) {
        Optional<Instant> horizon =
                context.snapshot().latestServerTime().map(now -> now.plus(Duration.ofDays(EXPIRY_WARNING_DAYS)));
        List<AccountState> expiring = withStreams(context).stream()
                .filter(account -> account.isActive() && account.expires() != null)
                .filter(account -> horizon.filter(expiryOf(account)::isBefore).isPresent())
                .sorted(Comparator.comparing(AccountChecks::expiryOf))
                .toList();
        if (!expiring.isEmpty()) {
            findings.addClusterProblem(
                    null,
                    ProblemKind.ACCOUNT_EXPIRY_WARNING,
                    "accounts",
                    List.of(),
                    "%s [account expires|accounts expire] within %s days (earliest: %s): %s.",
                    expiring.size(),
                    EXPIRY_WARNING_DAYS,
                    expiryOf(expiring.get(0)),
                    DisplayedNames.list(expiring.stream()
                            .map(account -> context.snapshot().accountName(account.id()))
                            .toList()));
        }
    }

    private static Instant expiryOf(AccountState account) {
        return Objects.requireNonNull(account.expires());
    }
}
