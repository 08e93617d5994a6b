package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.RouteVariables;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.ssh.SurvivorCredentials.Survivor;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A variable or included file that a new server takes from a running one on its host. It never leaves the host.
 *
 * @param unmanagedUnit the unit of the running server while it is not adopted; otherwise empty
 */
record InheritedSecret(SecretTransfer.Kind kind, String name, ServerLocation source, String unmanagedUnit) {
    /** Returns the variables that neither the server nor this machine has. */
    static List<InheritedSecret> findMissingVariables(SshHosts hosts, CompiledServer server, HostReport host) {
        Map<String, String> installed = host.server(server.location()).variableDigests();
        List<Survivor> running = hosts.serversOn(host.host()).stream()
                .map(other -> new Survivor(other, host.server(other.location())))
                .filter(other -> other.installed().isRunning())
                .toList();
        var urls = new DerivedUrls(hosts, server);
        return server.variables().stream()
                .filter(name ->
                        !installed.containsKey(name) && urls.findValue(name).isEmpty())
                .flatMap(name -> findVariable(hosts, server, running, name).stream())
                .toList();
    }

    /** The variables of a server that is not adopted are unknown, so it may have any. Each cluster has its own routes. */
    static Optional<InheritedSecret> findVariable(
            SshHosts hosts, CompiledServer heir, List<Survivor> running, String name) {
        boolean hasRoutes = name.equals(RouteAuthorization.routesVariable(heir.model()));
        return running.stream()
                .filter(other -> !RouteVariables.isIntermediate(name))
                .filter(other -> !hasRoutes
                        || !hosts.cluster().isSuperCluster()
                        || other.server().model().cluster().equals(heir.model().cluster()))
                .filter(other -> other.installed().isUnmanaged()
                        || other.installed().variableDigests().containsKey(name))
                .findFirst()
                .map(source -> new InheritedSecret(
                        SecretTransfer.Kind.VARIABLE,
                        name,
                        source.server().location(),
                        hosts.setupOf(source.server()).findUnmanagedUnit().orElse("")));
    }

    void addTo(HostScript script) {
        if (kind == SecretTransfer.Kind.VARIABLE) {
            script.call("inherit_variable", name, source.instance(), unmanagedUnit);
        } else {
            script.call("inherit_file", name, source.instance());
        }
    }
}
