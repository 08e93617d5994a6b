package io.stretchc.recovery.run;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.simulate.ActionEffects;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RebootHost;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.time.Duration;
import java.util.List;

/** Starts, stops and configures the simulated servers. */
final class SimulatedDriver implements Driver {
    /** How long a server is down during a restart. */
    private static final Duration RESTART_TIME = Duration.ofSeconds(2);

    private final SimulatedCluster cluster;
    private final SimulatedServers servers;

    SimulatedDriver(SimulatedCluster cluster, SimulatedServers servers) {
        this.cluster = cluster;
        this.servers = servers;
    }

    @Override
    public Driver.Outcome start(StartServer action) {
        return cluster.call("start " + action.server() + (action.blank() ? ", with an empty store" : ""), () -> {
            if (cluster.driverFault != null) {
                return new Driver.Outcome.Failed(cluster.driverFault);
            }
            var outcome = servers.start(action);
            return outcome.isSuccess()
                    ? new Driver.Outcome.Acted("started")
                    : new Driver.Outcome.Failed(outcome.reason());
        });
    }

    @Override
    public Driver.Outcome stop(StopServer action) {
        return cluster.call("stop " + action.server(), () -> {
            servers.stop(action);
            return new Driver.Outcome.Acted("stopped");
        });
    }

    @Override
    public Driver.Outcome restart(RestartServer action, boolean isReachable) {
        ServerName server = action.server();
        return cluster.call(
                "restart " + server,
                () -> restartAs(action, server, servers.node(server).version()));
    }

    @Override
    public Driver.Outcome upgrade(UpgradeServer action, boolean isReachable) {
        return cluster.call("restart " + action.server() + " with " + action.to(), () -> {
            servers.effects.add(new Effect.VersionInstalled(action.server(), action.to()));
            return restartAs(action, action.server(), action.to());
        });
    }

    /** Like a host, it reboots once for a plan, and otherwise only starts what is down. */
    @Override
    public Driver.Outcome reboot(RebootHost action) {
        return cluster.call("reboot " + action.host(), () -> {
            boolean isFirstRequest = cluster.rebootedHosts.add(action.host());
            List<ServerName> down = action.restartedServers().stream()
                    .filter(server -> isFirstRequest || !servers.runs(server))
                    .toList();
            if (!down.isEmpty()) {
                down.forEach(servers::beginRestart);
                cluster.passKillPoint();
                cluster.network.await(RESTART_TIME);
                down.forEach(server ->
                        servers.startAgain(server, servers.node(server).version()));
                cluster.completedRestarts++;
            }
            return new Driver.Outcome.Acted("rebooted");
        });
    }

    /** Has a kill point while the server is down. */
    private Driver.Outcome restartAs(Action action, ServerName server, ServerVersion version) {
        var predicted = ActionEffects.apply(action, servers.world());
        if (!predicted.isSuccess()) {
            return new Driver.Outcome.Failed(predicted.reason());
        }
        servers.beginRestart(server);
        cluster.passKillPoint();
        cluster.network.await(RESTART_TIME);
        servers.startAgain(server, version);
        cluster.completedRestarts++;
        return new Driver.Outcome.Acted("restarted");
    }

    @Override
    public Driver.Outcome retag(RetagServer action) {
        return cluster.call("write the tags " + action.tags() + " of " + action.server(), () -> {
            servers.writeTags(action.server(), action.tags());
            return new Driver.Outcome.Acted("written");
        });
    }

    @Override
    public Driver.Outcome reload(ServerName server) {
        return cluster.call("signal " + server + " to reload", () -> {
            if (!servers.runs(server)) {
                return new Driver.Outcome.Failed("Server `" + server + "` is not running.");
            }
            servers.reload(server);
            return new Driver.Outcome.Acted("reloaded");
        });
    }

    @Override
    public Driver.Outcome copy(ServerName server) {
        return cluster.call("copy the store of " + server, () -> new Driver.Outcome.Acted("copied"));
    }

    @Override
    public boolean copies() {
        return true;
    }
}
