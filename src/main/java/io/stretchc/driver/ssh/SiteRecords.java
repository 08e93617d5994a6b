package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.Deadlines;
import io.stretchc.driver.HostException;
import io.stretchc.driver.LostSites;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the losses and returns of {@link LostSites} into the records of the hosts. */
record SiteRecords(SshHosts hosts) {
    /** Returns the names under which a host records that these servers are lost, and the sites that they leave empty. */
    List<String> namesOfLoss(List<ServerLocation> servers, HostInventory inventory) {
        return Stream.concat(
                        servers.stream().map(ServerLocation::instance),
                        new LostSites(hosts.cluster())
                                .findLostWith(servers, inventory).stream().map(LostSites::lossOf))
                .toList();
    }

    /** Tells the surviving hosts that the site of a server returns, before that server starts. */
    void recordBeforeStartOf(ServerModel server) throws HostException {
        LostSites.Returns returns = new LostSites(hosts.cluster()).findReturns(server, hosts.inventory());
        hosts.forEachHost(returns.hosts(), host -> {
            Map<String, Long> recorded = hosts.report(host).toState().lossEpochs();
            if (!recorded.entrySet().containsAll(returns.entries().entrySet())) {
                write(host, returns.entries());
            }
            return host;
        });
    }

    private void write(String host, Map<String, Long> entries) throws HostException {
        HostScript script = hosts.newScript();
        entries.forEach((name, epoch) -> script.call("record_loss", name, epoch));
        ProcessResult result = hosts.run(host, script, Deadlines.OPERATION);
        if (!result.isSuccess()) {
            throw new HostException(Messages.format("Cannot record the return of a lost site on host `%s`:", host)
                    + "\n" + hosts.describeOutput(result));
        }
        hosts.refresh(host);
    }
}
