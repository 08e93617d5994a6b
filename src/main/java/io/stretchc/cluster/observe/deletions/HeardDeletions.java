package io.stretchc.cluster.observe.deletions;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerDeletion;
import io.stretchc.cluster.snapshot.StreamState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the watches of a run have heard about deleted consumers. It outlives their connections. Thread-safe. */
public final class HeardDeletions {
    private final Map<String, ConsumerDeletions> byAccount = new TreeMap<>();
    private final RequestedConsumerDeletions withoutCredentials = new RequestedConsumerDeletions();
    private final Set<String> unwatchedAccounts = new HashSet<>();

    /** Returns the watch of an account with credentials. */
    public synchronized ConsumerDeletions inAccount(String account) {
        return byAccount.computeIfAbsent(account, ConsumerDeletions::new);
    }

    /** Returns the watch of all other accounts. */
    public RequestedConsumerDeletions withoutCredentials() {
        return withoutCredentials;
    }

    /** Shows the watches which consumers exist. */
    public synchronized void observe(ClusterSnapshot snapshot, Predicate<String> hasCredentials) {
        withoutCredentials.observe(snapshot, hasCredentials.negate());
        for (StreamState stream : snapshot.streams()) {
            Optional.ofNullable(byAccount.get(stream.account())).ifPresent(watch -> watch.observe(stream));
        }
    }

    public synchronized void recordInterruption() {
        byAccount.values().forEach(ConsumerDeletions::recordInterruption);
        withoutCredentials.recordInterruption();
    }

    /** Records that the watch of these accounts has failed to connect. */
    public synchronized void recordUnwatched(Set<String> accounts) {
        unwatchedAccounts.addAll(accounts);
    }

    public synchronized Set<String> unwatchedAccounts() {
        return Set.copyOf(unwatchedAccounts);
    }

    public synchronized List<ConsumerDeletion> all() {
        return Stream.concat(
                        byAccount.values().stream().flatMap(watch -> watch.confirmed().stream()),
                        withoutCredentials.accepted().stream())
                .toList();
    }
}
