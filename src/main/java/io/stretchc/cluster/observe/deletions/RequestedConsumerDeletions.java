package io.stretchc.cluster.observe.deletions;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerDeletion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Follows the deletions of consumers in the accounts without credentials. The system account sees their requests, as in
 * {@link RemovalRequests}, but no responses. So a request counts while there is a meta leader, which accepts it for any
 * consumer that exists. Thread-safe.
 */
public final class RequestedConsumerDeletions {
    private final Map<String, ConsumerDeletions> accounts = new TreeMap<>();
    private boolean hasMetaLeader;

    /** Records which consumers later requests would delete in the watched accounts. */
    public synchronized void observe(ClusterSnapshot snapshot, Predicate<String> isWatched) {
        hasMetaLeader = snapshot.meta().live().leader() != null;
        snapshot.streams().stream()
                .filter(stream -> isWatched.test(stream.account()))
                .forEach(stream -> accounts.computeIfAbsent(stream.account(), ConsumerDeletions::new)
                        .observe(stream));
    }

    /** Returns the watched accounts in which a snapshot has shown a stream. */
    public synchronized Set<String> accounts() {
        return Set.copyOf(accounts.keySet());
    }

    /**
     * Takes a request on one of the {@link ConsumerDeletions#REQUEST_SUBJECTS}.
     *
     * @param client the value of {@link RemovalRequests#CLIENT_HEADER}
     */
    public synchronized void accept(String subject, String client, String payload) {
        ConsumerDeletions account = accounts.get(ClientHeader.accountOf(client));
        if (account != null) {
            account.accept(subject, payload);
            account.settleRequests(hasMetaLeader);
        }
    }

    public synchronized void recordInterruption() {
        accounts.values().forEach(ConsumerDeletions::recordInterruption);
    }

    public synchronized List<ConsumerDeletion> accepted() {
        return accounts.values().stream()
                .flatMap(account -> account.confirmed().stream())
                .toList();
    }
}
