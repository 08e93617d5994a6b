package io.stretchc.application.session;

import io.stretchc.backups.store.Accounts;
import io.stretchc.backups.store.Transfer;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.deletions.HeardDeletions;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Greetings;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.nats.JnatsTransfer;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections to the accounts of a cluster. They are opened on first use or in advance, and kept until closed. */
public final class LiveAccounts implements Accounts, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LiveAccounts.class);
    private static final int MAX_CONCURRENT_CONNECTS = 8;

    private final ClusterConnectionSettings credentials;
    private final TreeMap<String, CompletableFuture<JnatsQuery>> queries = new TreeMap<>();
    private final TreeMap<String, Transfer> transfers = new TreeMap<>();
    private final Map<List<String>, Greetings> greetingsByUrls = new HashMap<>();

    private final HeardDeletions deletions;
    private final Set<String> watchedAccounts = new HashSet<>();

    /** The connection to the system account that hears the accounts without credentials; null until it is needed. */
    private @Nullable JnatsQuery otherDeletionsWatch;

    private final SkippedAttempts watchBackoff = new SkippedAttempts();

    public LiveAccounts(ClusterConnectionSettings credentials) {
        this(credentials, new HeardDeletions());
    }

    /** @param deletions receives what the watches hear */
    public LiveAccounts(ClusterConnectionSettings credentials, HeardDeletions deletions) {
        this.deletions = deletions;
        this.credentials = credentials;
    }

    public boolean hasCredentials(String account) {
        return credentials.accounts().containsKey(account);
    }

    /**
     * Returns the INFO greetings at the addresses of these settings. Accounts with the same addresses share them, so
     * that an unreachable address costs its timeout only once.
     */
    public synchronized Greetings greetings(ConnectionSettings settings) {
        return greetingsByUrls.computeIfAbsent(settings.urls(), urls -> Greetings.collect(settings));
    }

    /** Starts to connect to these accounts concurrently, and returns at once. */
    public synchronized void open(Collection<String> accounts) {
        ExecutorService threads = Threads.pool("account", MAX_CONCURRENT_CONNECTS);
        for (String account : accounts) {
            ConnectionSettings settings = credentials.accounts().get(account);
            if (settings != null && !queries.containsKey(account)) {
                var query = new CompletableFuture<JnatsQuery>();
                queries.put(account, query);
                Greetings greetings = greetings(settings);
                threads.execute(() -> connect(settings, greetings, query));
            }
        }
        threads.shutdown(); // submitted tasks still run
    }

    private static void connect(ConnectionSettings settings, Greetings greetings, CompletableFuture<JnatsQuery> query) {
        try {
            JnatsQuery connection = JnatsQuery.connect(settings, greetings);
            if (!query.complete(connection)) {
                connection.close();
            }
        } catch (QueryFault | RuntimeException e) {
            query.completeExceptionally(e);
        }
    }

    /** Describes that the credentials of an account are missing, and how to provide them. */
    public String describeMissingCredentials(String account) {
        return Messages.format(
                "No credentials for account `%s`: %s.", account, describeHowToProvideCredentials(account));
    }

    String describeHowToProvideCredentials(String account) {
        return Messages.format(
                "%s, or pass `--account-context %s=NAME`",
                credentials
                        .missingCredentialHints()
                        .getOrDefault(account, "add a `context` to one of its users in the topology"),
                Messages.sanitize(account));
    }

    /** Returns the connection to an account. After a failure, the next call connects again. */
    @Override
    public ClusterQuery query(String account) throws QueryFault {
        return connection(account);
    }

    /** Returns the client library's view of the connection to an account. */
    public JetStreamClient client(String account) throws QueryFault {
        JnatsQuery query = connection(account);
        return new JetStreamClient(query.connection(), query.apiPrefix());
    }

    /** Follows the deletions of consumers in an account, unless its present connection does that already. */
    public void watchConsumerDeletions(String account) throws QueryFault {
        JnatsQuery query = connection(account);
        synchronized (this) {
            if (watchedAccounts.add(account)) {
                query.watch(deletions.inAccount(account));
            }
        }
    }

    /** Shows the watches which consumers exist. The system account watches the accounts without credentials. */
    public synchronized void identifyConsumers(ClusterSnapshot snapshot) {
        deletions.observe(snapshot, this::hasCredentials);
        Set<String> others = deletions.withoutCredentials().accounts();
        if (!others.isEmpty() && (otherDeletionsWatch == null || otherDeletionsWatch.isClosed())) {
            watchOtherDeletions(others);
        }
    }

    /** A rejected connection must not stop a failover. Each attempt delays a snapshot, so they become rarer. */
    private void watchOtherDeletions(Set<String> accounts) {
        if (!watchBackoff.permitsAttempt()) {
            deletions.recordUnwatched(accounts);
            return;
        }
        try {
            otherDeletionsWatch = JnatsQuery.connectToSystemAccount(credentials, greetings(credentials.system()));
            otherDeletionsWatch.watch(deletions.withoutCredentials());
        } catch (QueryFault e) {
            LOG.debug("Deletions in the accounts without credentials are not watched: {}", e.reason());
            deletions.recordUnwatched(accounts);
            watchBackoff.recordFailure();
        }
    }

    private JnatsQuery connection(String account) throws QueryFault {
        requireCredentials(account);
        CompletableFuture<JnatsQuery> query;
        synchronized (this) {
            forgetIfClosed(account);
            open(List.of(account));
            query = Objects.requireNonNull(queries.get(account));
        }
        try {
            return Threads.await(query, QueryFault.class, () -> QueryFault.lost("Interrupted while connecting."));
        } finally {
            if (query.isCompletedExceptionally()) {
                synchronized (this) {
                    queries.remove(account, query);
                    greetingsByUrls.clear(); // the servers that greeted may be gone
                }
            }
        }
    }

    /** A connection does not reconnect once every server rejects its password. */
    private void forgetIfClosed(String account) {
        CompletableFuture<JnatsQuery> query = queries.get(account);
        if (query != null
                && query.isDone()
                && !query.isCompletedExceptionally()
                && query.join().isClosed()) {
            query.join().close();
            queries.remove(account);
            watchedAccounts.remove(account);
            greetingsByUrls.clear();
        }
    }

    @Override
    public synchronized Transfer transfer(String account) throws QueryFault {
        Transfer transfer = transfers.get(account);
        if (transfer == null) {
            ConnectionSettings settings = requireCredentials(account);
            transfer = JnatsTransfer.connect(settings, greetings(settings));
            transfers.put(account, transfer);
        }
        return transfer;
    }

    private ConnectionSettings requireCredentials(String account) throws QueryFault {
        ConnectionSettings settings = credentials.accounts().get(account);
        if (settings == null) {
            throw QueryFault.login(describeMissingCredentials(account));
        }
        return settings;
    }

    @Override
    public synchronized void close() {
        deletions.recordInterruption();
        for (CompletableFuture<JnatsQuery> query : queries.values()) {
            query.cancel(false); // connect() closes a connection that completes later
            if (!query.isCompletedExceptionally()) {
                query.join().close();
            }
        }
        transfers.values().forEach(Transfer::close);
        if (otherDeletionsWatch != null) {
            otherDeletionsWatch.close();
        }
    }
}
