package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Records the loss of servers on all reachable hosts, and stops and masks those whose own hosts are reachable. */
record Fencing(SshHosts hosts) {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    String fence(FenceServers action) throws HostException {
        HostInventory inventory = hosts.inventory();
        boolean declaresLoss = action.cause() == FenceServers.Cause.FAILOVER;
        List<ServerLocation> servers = action.fencedServers().stream()
                .filter(server -> action.cause() != FenceServers.Cause.RETURNED || inventory.isLost(server))
                .toList();
        List<String> unreachable = servers.stream()
                .map(ServerLocation::host)
                .filter(host -> !inventory.isInspected(host))
                .distinct()
                .toList();
        if (!declaresLoss && !unreachable.isEmpty()) {
            throw new HostException(Messages.format(
                    "Cannot fence the servers on %s. %s",
                    unreachable, inventory.unreachable().get(unreachable.get(0))));
        }
        if (inventory.hosts().isEmpty()) {
            throw new HostException("No host is reachable, so the loss cannot be recorded.");
        }
        List<ServerLocation> newlyLost = servers.stream()
                .filter(server -> declaresLoss && !inventory.isLost(server))
                .toList();
        List<List<ServerName>> fenced = hosts.forEachHost(inventory.hosts().keySet(), host -> {
            recordLoss(host, newlyLost, inventory.epoch() + 1);
            return fenceOn(
                    host,
                    servers.stream()
                            .filter(server -> server.host().equals(host)
                                    && inventory.find(server).isPresent())
                            .toList());
        });
        List<ServerLocation> notInstalled = servers.stream()
                .filter(server -> inventory.isInspected(server.host())
                        && inventory.find(server).isEmpty())
                .toList();
        return describe(
                fenced.stream().flatMap(List::stream).toList(), ServerLocation.names(notInstalled), unreachable);
    }

    private void recordLoss(String host, List<ServerLocation> servers, long epoch) throws HostException {
        if (!servers.isEmpty()) {
            HostScript script = hosts.newScript();
            servers.forEach(server -> script.call("record_loss", server.instance(), epoch));
            run(host, script);
        }
    }

    private List<ServerName> fenceOn(String host, List<ServerLocation> servers) throws HostException {
        for (ServerLocation server : servers) {
            run(host, hosts.newScript(server, hosts.report(host)).call("fence_server"));
        }
        hosts.refresh(host);
        return ServerLocation.names(servers);
    }

    private void run(String host, HostScript script) throws HostException {
        ProcessResult result = hosts.run(host, script, TIMEOUT);
        if (!result.isSuccess()) {
            throw new HostException(
                    "Fencing failed on host " + Messages.quote(host) + ":\n" + hosts.describeOutput(result));
        }
    }

    private static String describe(List<ServerName> fenced, List<ServerName> notInstalled, List<String> unreachable) {
        var sentences = new ArrayList<String>();
        if (!fenced.isEmpty()) {
            sentences.add(Messages.format("Stopped and fenced %s.", fenced));
        }
        if (!notInstalled.isEmpty()) {
            sentences.add(Messages.format("""
                    %s [was|were] not fenced: no systemd unit is known for [it|them]. Check that nothing on [its \
                    host|their hosts] starts nats-server.""", notInstalled));
        }
        if (!unreachable.isEmpty()) {
            sentences.add(Messages.format("""
                    %s [is|are] unreachable. The other hosts have recorded the loss. Run `plan` again when [that host \
                    returns|those hosts return].""", unreachable));
        }
        return sentences.isEmpty() ? "None of these servers needs to be stopped." : String.join(" ", sentences);
    }
}
