package io.stretchc.recovery.plan.limits;

import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.AccountTier;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.PlanningContext;
import java.util.List;
import java.util.stream.Stream;

/** Refuses to give servers a storage limit for an account that is below what its streams have stored. */
record AccountStorage(PlanningContext context) {

    /** In operator mode, the limits are not part of the configuration. */
    List<Refusal> findRefusals() {
        return new JetStreamLimits(context.topology(), context.snapshot())
                .accounts().stream()
                        .filter(account -> !context.snapshot().accounts().contains(account))
                        .flatMap(account -> account.tiers().stream().flatMap(tier -> check(account, tier)))
                        .toList();
    }

    private static Stream<Refusal> check(AccountState account, AccountTier tier) {
        return ServerState.STORAGE_TYPES.stream()
                .filter(storage -> tier.maxBytes(storage) != AccountTier.UNLIMITED
                        && tier.used().stored(storage) > tier.maxBytes(storage))
                .map(storage -> Refusal.of(
                        Refusal.Reason.ACCOUNT_LIMIT,
                        """
                        The streams of account `%s` would reject writes. With all their replicas they have stored %s bytes,
                        and its `max_%s` is %s.

                        Raise that limit, or remove messages first. Then run this command again.""",
                        account.name(),
                        tier.used().stored(storage),
                        storage,
                        tier.maxBytes(storage)));
    }
}
