package io.stretchc.application.session;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.Expected;
import io.stretchc.cluster.observe.Observer;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.Greetings;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.nats.Logins;
import io.stretchc.recovery.run.Clock;
import java.util.ArrayList;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Connections to a cluster that stay open for repeated observations. An account that refuses the login is a gap in every observation, not a fault.
 */
public final class LiveCluster implements AutoCloseable {
    private final JnatsQuery system;
    private final Clock clock;
    private final LiveAccounts connections;
    private final TreeMap<String, ClusterQuery> accounts = new TreeMap<>();
    private final TreeMap<String, Gap> closed = new TreeMap<>();
    private @Nullable Observer observer;

    private LiveCluster(JnatsQuery system, LiveAccounts connections, Clock clock) {
        this.system = system;
        this.connections = connections;
        this.clock = clock;
    }

    /** Connects to all accounts at the same time. */
    public static LiveCluster connect(Clock clock, Logins logins) throws QueryFault {
        var connections = new LiveAccounts(logins);
        connections.open(logins.accounts().keySet());
        LiveCluster live;
        try {
            live = new LiveCluster(
                    JnatsQuery.system(logins, connections.greetings(logins.system())), connections, clock);
        } catch (QueryFault e) {
            connections.close();
            throw e;
        }
        for (String account : logins.accounts().keySet()) {
            try {
                live.accounts.put(account, connections.query(account));
            } catch (QueryFault e) {
                live.closed.put(account, new Gap("account " + account, e.getMessage()));
            }
        }
        return live;
    }

    /** Observes the cluster once. */
    public ClusterSnapshot observe(Expected expected) throws QueryFault {
        return observe(expected, Timeouts.USUAL);
    }

    /** Observes the cluster once, with the time limits of the first time. */
    public ClusterSnapshot observe(Expected expected, Timeouts patience) throws QueryFault {
        Observer at = observer == null ? new Observer(system, accounts, patience, clock::now) : observer;
        observer = at;
        ClusterSnapshot seen = at.observe(expected);
        var gaps = new ArrayList<>(seen.gaps());
        boolean all = seen.gaps().stream().noneMatch(g -> g.subject().startsWith("server "));
        gaps.replaceAll(g -> {
            String account = g.subject().replaceFirst("^account ", "");
            return account.equals(g.subject()) || connections.reaches(account)
                    ? g
                    : new Gap(
                            g.subject(),
                            connections.missing(account) + " What no answering server holds in it cannot be seen.");
        });
        closed.forEach((account, gap) -> {
            if (!all || !seen.members().stream().allMatch(s -> Observer.lacks(s, account))) {
                gaps.add(gap);
            }
        });
        return new ClusterSnapshot(seen.cluster(), seen.domain(), seen.servers(), seen.meta(), seen.streams(), gaps);
    }

    /** The greetings at the addresses of the system account, from when the connection was made. */
    Greetings greetings() {
        return system.greetings();
    }

    /** The connection to an account, if the login succeeded. */
    public java.util.Optional<ClusterQuery> account(String name) {
        return java.util.Optional.ofNullable(accounts.get(name));
    }

    /** The state that the cluster of a topology should show; without a topology, any is expected. */
    public static Expected expected(@Nullable ResolvedTopology topology) {
        if (topology == null) {
            return Expected.NOTHING;
        }
        ClusterModel cluster = topology.backbone();
        var sites = new TreeMap<ServerName, SiteName>();
        for (ServerModel server : cluster.servers()) {
            sites.put(server.name(), server.site() == null ? new SiteName(cluster.name()) : server.site());
        }
        return new Expected(cluster.lone() ? null : cluster.name(), sites);
    }

    @Override
    public void close() {
        connections.close();
        system.close();
    }
}
