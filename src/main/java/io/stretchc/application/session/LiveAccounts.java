package io.stretchc.application.session;

import io.stretchc.backups.store.Accounts;
import io.stretchc.backups.store.Transfer;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.diag.Messages;
import io.stretchc.nats.Greetings;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.nats.JnatsTransfer;
import io.stretchc.nats.Login;
import io.stretchc.nats.Logins;
import io.stretchc.platform.system.Threads;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/** Connections to accounts, opened when first needed or all at the same time, and then kept. */
public final class LiveAccounts implements Accounts, AutoCloseable {
    /** How many connections are made at the same time. */
    private static final int AT_A_TIME = 8;

    private final Logins logins;
    private final TreeMap<String, CompletableFuture<ClusterQuery>> queries = new TreeMap<>();
    private final TreeMap<String, Transfer> transfers = new TreeMap<>();
    private final Map<List<String>, Greetings> heard = new HashMap<>();

    public LiveAccounts(Logins logins) {
        this.logins = logins;
    }

    public boolean reaches(String account) {
        return logins.accounts().containsKey(account);
    }

    /**
     * What is heard at the addresses of a login. Logins with the same addresses share it, so that a dead address costs its time
     * once.
     */
    public synchronized Greetings greetings(Login login) {
        return heard.computeIfAbsent(login.urls(), Greetings::at);
    }

    /** Begins to connect to these accounts, so that nobody waits for one after the other. */
    public synchronized void open(Collection<String> accounts) {
        ExecutorService threads = Threads.pool("account", AT_A_TIME);
        for (String account : accounts) {
            Login login = logins.accounts().get(account);
            if (login != null && !queries.containsKey(account)) {
                var query = new CompletableFuture<ClusterQuery>();
                queries.put(account, query);
                Greetings greetings = greetings(login);
                threads.execute(() -> connect(login, greetings, query));
            }
        }
        threads.shutdown(); // after what was begun
    }

    private static void connect(Login login, Greetings greetings, CompletableFuture<ClusterQuery> query) {
        try {
            ClusterQuery made = JnatsQuery.connect(login, greetings);
            if (!query.complete(made)) {
                made.close();
            }
        } catch (QueryFault | RuntimeException e) {
            query.completeExceptionally(e);
        }
    }

    /** Says that there is no login to an account, and what would give one. */
    public String missing(String account) {
        return Messages.text(
                "There is no login to the account `%s`: %s, or give `--account-context %s=NAME`.",
                account,
                logins.wanting().getOrDefault(account, "name a context at one of its users in the topology"),
                Messages.plain(account));
    }

    /** The connection to an account. After a fault, the next call connects again. */
    @Override
    public ClusterQuery query(String account) throws QueryFault {
        login(account);
        CompletableFuture<ClusterQuery> query;
        synchronized (this) {
            open(List.of(account));
            query = Objects.requireNonNull(queries.get(account));
        }
        try {
            return Threads.result(query, QueryFault.class, () -> QueryFault.lost("Interrupted while connecting."));
        } finally {
            if (query.isCompletedExceptionally()) {
                synchronized (this) {
                    queries.remove(account, query);
                    heard.clear(); // the servers that answered may be gone
                }
            }
        }
    }

    @Override
    public synchronized Transfer transfer(String account) throws QueryFault {
        Transfer known = transfers.get(account);
        if (known == null) {
            Login login = login(account);
            known = JnatsTransfer.connect(login, greetings(login));
            transfers.put(account, known);
        }
        return known;
    }

    private Login login(String account) throws QueryFault {
        Login login = logins.accounts().get(account);
        if (login == null) {
            throw QueryFault.login(missing(account));
        }
        return login;
    }

    @Override
    public synchronized void close() {
        for (CompletableFuture<ClusterQuery> query : queries.values()) {
            query.cancel(false); // the connection is closed once it is made
            if (!query.isCompletedExceptionally()) {
                query.join().close();
            }
        }
        transfers.values().forEach(Transfer::close);
    }
}
