package io.stretchc.driver.ssh;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.Deadlines;
import io.stretchc.driver.Fencing;
import io.stretchc.driver.Fencing.Result;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.HostAction.FenceServers.Cause;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Writes the records of lost servers on hosts, and stops and masks their units. */
record HostFencing(SshHosts hosts) implements Fencing.Target {
    /** A host whose disk hangs must not hold up a failover. */
    private static final Duration LOST_HOST_TIMEOUT = Duration.ofSeconds(15);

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
        HostInventory inventory = hosts.inventory();
        List<String> lostNames = new SiteRecords(hosts).namesOfLoss(servers, inventory);
        List<Boolean> recorded = hosts.forEachHost(inventory.hosts().keySet(), host -> {
            HostScript script = hosts.newScript();
            lostNames.forEach(name -> script.call("record_loss", name, epoch));
            if (hasSurvivor(host, servers, inventory)) {
                run(host, script, Deadlines.OPERATION);
                return true;
            }
            try {
                run(host, script, LOST_HOST_TIMEOUT);
                return true;
            } catch (HostException e) {
                return false; // It counts as unreachable: the survivors have the record.
            }
        });
        if (!recorded.contains(true)) {
            throw new HostException("No host is reachable and writable, so the loss cannot be recorded.");
        }
    }

    private static boolean hasSurvivor(String host, List<ServerLocation> lost, HostInventory inventory) {
        return inventory
                .servers()
                .filter(InstalledServer::isInService)
                .map(InstalledServer::location)
                .filter(server -> server.host().equals(host) && server.role() != Role.STAND_IN)
                .filter(server -> !inventory.isLost(server))
                .anyMatch(server -> lost.stream().noneMatch(server::isSameInstance));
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
        boolean wasRunning = inventory.isInState(server, InstalledServer.State.RUNNING);
        HostScript script = hosts.newScript(server, hosts.report(host)).call("fence_server");
        try {
            run(host, script, wasRunning ? Deadlines.OPERATION : LOST_HOST_TIMEOUT);
            return new Result.Fenced();
        } catch (HostException e) {
            String cause = e.getMessage() + "\n" + Messages.format("Repair host `%s`, or power it off.", host);
            if (isRunningNow(server).orElse(wasRunning)) {
                throw new HostException(cause);
            }
            return new Result.Impossible(cause);
        }
    }

    private Optional<Boolean> isRunningNow(ServerLocation server) {
        try {
            return Optional.of(hosts.refresh(server.host()).server(server).isRunning());
        } catch (HostException e) {
            return Optional.empty();
        }
    }

    /** Runs a script, and inspects the host again for the steps that follow. */
    @CanIgnoreReturnValue
    private HostReport run(String host, HostScript script, Duration timeout) throws HostException {
        ProcessResult result = hosts.run(host, script, timeout);
        if (!result.isSuccess()) {
            throw new HostException(
                    "Fencing failed on host " + Messages.quote(host) + ":\n" + hosts.describeOutput(result));
        }
        return hosts.refresh(host);
    }
}
