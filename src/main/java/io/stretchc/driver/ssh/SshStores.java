package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.ServerStore;
import io.stretchc.driver.ShellStoreFiles;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The stores of the declared and the installed servers of each host. */
record SshStores(SshHosts hosts) implements ServerStore.Finder {
    @Override
    public List<ServerStore> findStores(String host) throws HostException {
        HostReport report = hosts.report(host);
        var byInstance = new TreeMap<String, ServerStore>();
        Stream.concat(
                        hosts.serversOn(host).stream().map(CompiledServer::location),
                        report.installedServers().stream().map(InstalledServer::location))
                .forEach(server -> {
                    String path = report.store(server).path();
                    var files =
                            new ShellStoreFiles((script, timeout) -> hosts.runShell(host, script, timeout), host, path);
                    byInstance.putIfAbsent(server.instance(), new ServerStore(server, path, files));
                });
        return byInstance.values().stream()
                .filter(store -> !store.path().isEmpty())
                .toList();
    }
}
