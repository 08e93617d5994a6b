package io.stretchc.application.apply;

import static io.stretchc.recovery.steps.Trait.CONFIGURES;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.Observer;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.ServerPingMonitor;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Messages;
import io.stretchc.nats.ClusterLock;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.nats.JnatsTransfer;
import io.stretchc.nats.Login;
import io.stretchc.nats.Logins;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a plan is applied to: one connection to the system account and one to each account in which steps act, opened when first needed. After a fault, the next use connects again with logins that are read again: servers may be gone, and credentials may have been renewed.
 */
final class ApplyCluster implements Cluster, AutoCloseable {
    private static final Timeouts FAST = new Timeouts(
            Duration.ofMillis(250), Duration.ofSeconds(3), Duration.ofSeconds(4), Duration.ofSeconds(20), 16);

    private final Connection connection;
    private final Console console;
    private final ResolvedTopology topology;
    private final ApplyBackups backups;
    private final boolean configurations;
    private final ApplyLock lock;
    private @Nullable LiveAccounts accounts;
    private @Nullable Logins logins;
    private @Nullable ServerPingMonitor system;
    private volatile List<ServerState> lastMembers = List.of();

    ApplyCluster(
            Connection connection,
            Console console,
            ResolvedTopology topology,
            Plan plan,
            ApplyBackups backups,
            ClusterLock.Holder run) {
        configurations = plan.steps().stream()
                .anyMatch(
                        s -> s.action().is(CONFIGURES) || s.after().stream().anyMatch(Condition::needsConfigurations));
        this.backups = backups;
        this.connection = connection;
        this.console = console;
        this.topology = topology;
        lock = new ApplyLock(() ->
                ClusterLock.connect(logins().system(), accounts().greetings(logins().system()), plan.cluster(), run));
    }

    /** Looks once more over another server when the connected one stalls: a look changes nothing. */
    @Override
    public ClusterSnapshot look() throws QueryFault {
        try {
            return observe();
        } catch (QueryFault e) {
            if (e.reason() != QueryFault.Reason.LOST) {
                throw e;
            }
            return observe();
        }
    }

    private ClusterSnapshot observe() throws QueryFault {
        ServerPingMonitor at = watch();
        try {
            var observer = new Observer(at, new TreeMap<>(), FAST, console.clock()::now);
            ClusterSnapshot seen = (configurations ? observer : observer.withoutConfigurations())
                    .observe(LiveCluster.expected(topology));
            lastMembers = seen.members();
            return seen;
        } catch (QueryFault e) {
            disconnect();
            throw e;
        }
    }

    @Override
    public Unheld unheld() throws QueryFault {
        var open = new TreeMap<String, ClusterQuery>();
        var unseen = new ArrayList<String>();
        open(logins().accounts().keySet());
        for (String name : logins().accounts().keySet()) {
            try {
                account(name).ifPresent(q -> open.put(name, q));
            } catch (QueryFault e) {
                unseen.add("account " + Messages.of(name) + ": " + e.getMessage());
            }
        }
        ClusterSnapshot seen = new Observer(watch(), open, Timeouts.USUAL, console.clock()::now)
                .withoutConfigurations()
                .observe(LiveCluster.expected(topology));
        seen.gaps().stream()
                .filter(g -> open.keySet().stream().anyMatch(a -> g.subject().equals("account " + a)))
                .forEach(g -> unseen.add(Messages.sentence(g.subject() + ": " + g.reason())));
        return new Unheld(
                seen.streams().stream().filter(s -> s.now().copies().isEmpty()).toList(), unseen);
    }

    @Override
    public ClusterQuery system() throws QueryFault {
        return watch();
    }

    private synchronized ServerPingMonitor watch() throws QueryFault {
        ServerPingMonitor at = system;
        if (at == null) {
            JnatsQuery connected = JnatsQuery.system(logins(), accounts().greetings(logins().system()));
            at = new ServerPingMonitor(connected, console.clock()::nanos);
            system = at;
            connected.doorkeepers(); // waits for late greetings, while the servers already answer the roll-call
        }
        return at;
    }

    private synchronized Logins logins() throws QueryFault {
        try {
            Logins known = logins;
            if (known == null) {
                known = connection.logins(console, topology);
                logins = known;
            }
            return known;
        } catch (CredentialsException e) {
            throw QueryFault.login(e.getMessage());
        }
    }

    /** Begins to connect to these accounts, as far as there are logins to them. */
    void open(Collection<String> names) throws QueryFault {
        accounts().open(names);
    }

    synchronized LiveAccounts accounts() throws QueryFault {
        LiveAccounts known = accounts;
        if (known == null) {
            known = new LiveAccounts(logins());
            accounts = known;
        }
        return known;
    }

    @Override
    public Optional<ClusterQuery> account(String name) throws QueryFault {
        LiveAccounts known = accounts();
        try {
            return known.reaches(name) ? Optional.of(known.query(name)) : Optional.empty();
        } catch (QueryFault e) {
            if (e.reason() != QueryFault.Reason.LOGIN) {
                throw e;
            }
            throw new QueryFault(
                    e.reason(),
                    e.getMessage() + " This is the login to the account " + Messages.of(name)
                            + ": check it, or give another login with --account-context " + Messages.plain(name)
                            + "=NAME.");
        }
    }

    @Override
    public Call.Reply restore(RestoreStream action, Sending sending) throws QueryFault {
        Login login = logins().accounts().get(action.stream().account());
        if (login == null) {
            return Call.Reply.fatal("there is no login to its account");
        }
        try (var transfer = JnatsTransfer.connect(login, accounts().greetings(login))) {
            return backups.restore(action, transfer, sending);
        }
    }

    @Override
    public Optional<Call> restoreConsumers(StreamId stream) {
        return backups.restoreConsumers(stream, this);
    }

    /** Acquires the cluster lock, which is held until this object is closed. The cluster must have been observed. */
    void lock() throws ApplyFailure, QueryFault {
        lock.acquire(lastMembers);
    }

    @Override
    public Optional<String> otherRun() throws QueryFault {
        return lock.otherHolder(lastMembers);
    }

    @Override
    public void close() {
        lock.close();
        disconnect();
    }

    private void disconnect() {
        ServerPingMonitor at;
        LiveAccounts others;
        synchronized (this) {
            at = system;
            system = null;
            others = accounts;
            accounts = null;
            logins = null;
        }
        if (at != null) {
            at.close();
        }
        if (others != null) {
            others.close();
        }
    }
}
