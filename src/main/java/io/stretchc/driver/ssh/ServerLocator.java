package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the host of the server that an action names. */
record ServerLocator(SshHosts hosts, Plan plan) {
    /** Finds a server of a role. A replacement and a regular server count as the same. */
    ServerLocation locate(ServerName name, Role role) throws HostException {
        Stream<ServerLocation> leaving = plan.scenario().former().stream()
                .map(former -> new ServerLocation(former.server(), former.role(), former.host()));
        Predicate<ServerLocation> matches =
                server -> server.server().equals(name) && !server.role().differsFrom(role);
        return Stream.concat(hosts.servers().stream().map(CompiledServer::location), leaving)
                .filter(matches)
                .findFirst()
                .or(() -> hosts.inventory()
                        .servers()
                        .map(InstalledServer::location)
                        .filter(matches)
                        .findFirst())
                .orElseThrow(() -> new HostException(Messages.format("""
                        No host of the topology has server `%s`. Create the plan with `--from OLD` to take its host \
                        from the previous topology.""", name)));
    }

    /** Finds the process that runs under a name: its stand-in, or else the server itself. */
    ServerLocation locateRunning(ServerName name) throws HostException {
        for (CompiledServer server : hosts.servers()) {
            ServerLocation location = server.location();
            boolean isStandIn =
                    location.role() == Role.STAND_IN && location.server().equals(name);
            if (isStandIn
                    && hosts.findReport(location.host())
                            .filter(host -> host.server(location).isRunning())
                            .isPresent()) {
                return location;
            }
        }
        return locate(name, Role.SERVER);
    }

    ServerLocation locate(Action action) throws HostException {
        ServerName name = Objects.requireNonNull(action.server());
        Role role = action.role();
        return role == null ? locateRunning(name) : locate(name, role);
    }

    CompiledServer compiled(ServerLocation location) throws HostException {
        return hosts.findCompiled(location)
                .orElseThrow(() -> new HostException("The topology has no " + location.describe() + "."));
    }
}
