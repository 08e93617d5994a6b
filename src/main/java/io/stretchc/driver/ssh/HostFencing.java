package io.stretchc.driver.ssh;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.driver.Deadlines;
import io.stretchc.driver.Fencing;
import io.stretchc.driver.Fencing.Result;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.HostAction.FenceServers.Cause;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Writes the records of lost servers on hosts, and stops and masks their units. */
record HostFencing(SshHosts hosts) implements Fencing.Target {
    @Override
    public long epoch() {
        return hosts.inventory().epoch();
    }

    @Override
    public boolean isLost(ServerLocation server) {
        return hosts.inventory().isLost(server);
    }

    @Override
    public void recordLoss(List<ServerLocation> servers, long epoch) throws HostException {
        Set<String> reachable = hosts.inventory().hosts().keySet();
        if (reachable.isEmpty()) {
            throw new HostException("No host is reachable, so the loss cannot be recorded.");
        }
        hosts.forEachHost(reachable, host -> {
            HostScript script = hosts.newScript();
            servers.forEach(server -> script.call("record_loss", server.instance(), epoch));
            return run(host, script);
        });
    }

    @Override
    public Map<ServerName, Result> fence(List<ServerLocation> servers, Cause cause) throws HostException {
        HostInventory inventory = hosts.inventory();
        var results = new ConcurrentHashMap<ServerName, Result>();
        hosts.forEachHost(servers.stream().map(ServerLocation::host).toList(), host -> {
            for (ServerLocation server : servers) {
                if (server.host().equals(host)) {
                    results.put(server.server(), fence(server, inventory));
                }
            }
            return host;
        });
        return results;
    }

    private Result fence(ServerLocation server, HostInventory inventory) throws HostException {
        String host = server.host();
        if (!inventory.isInspected(host)) {
            return new Result.Impossible(Messages.format("Host `%s` is unreachable.", host));
        }
        if (inventory.find(server).isEmpty()) {
            return new Result.NotInstalled();
        }
        run(host, hosts.newScript(server, hosts.report(host)).call("fence_server"));
        return new Result.Fenced();
    }

    /** Runs a script, and inspects the host again for the steps that follow. */
    @CanIgnoreReturnValue
    private HostReport run(String host, HostScript script) throws HostException {
        ProcessResult result = hosts.run(host, script, Deadlines.OPERATION);
        if (!result.isSuccess()) {
            throw new HostException(
                    "Fencing failed on host " + Messages.quote(host) + ":\n" + hosts.describeOutput(result));
        }
        return hosts.refresh(host);
    }
}
