package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.driver.CompiledServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A variable that a new server takes from a running one on its host, because this machine does not have it. The value
 * never leaves the host.
 *
 * @param unmanagedUnit the unit of the running server while it is not adopted; otherwise empty
 */
record InheritedVariable(String name, ServerLocation source, String unmanagedUnit) {
    static List<InheritedVariable> findAll(SshHosts hosts, CompiledServer server, HostReport host) {
        Map<String, String> installed = host.server(server.location()).variableDigests();
        return server.variables().stream()
                .filter(name -> !installed.containsKey(name)
                        && hosts.secrets().findValue(name).isEmpty())
                .flatMap(name -> findSource(hosts, host, name).stream()
                        .map(source -> new InheritedVariable(
                                name,
                                source.location(),
                                hosts.setupOf(source).findUnmanagedUnit().orElse(""))))
                .toList();
    }

    /** The variables of a server that is not adopted are unknown, so it may have any. */
    private static Optional<CompiledServer> findSource(SshHosts hosts, HostReport host, String name) {
        return hosts.serversOn(host.host()).stream()
                .filter(other -> {
                    ServerInspection inspection = host.server(other.location());
                    return inspection.isRunning()
                            && (inspection.isUnmanaged()
                                    || inspection.variableDigests().containsKey(name));
                })
                .findFirst();
    }

    void addTo(HostScript script) {
        script.call("inherit_variable", name, source.instance(), unmanagedUnit);
    }
}
