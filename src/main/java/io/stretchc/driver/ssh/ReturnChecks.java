package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.HostProblem;
import io.stretchc.driver.HostProblem.Kind;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.TlsBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks a host on which a server is to join the running cluster. */
public record ReturnChecks(SshHosts hosts) {
    private static final int MAX_PROBED_SERVERS = 2;

    List<HostProblem> findProblems(CompiledServer server) throws HostException {
        var problems = new ArrayList<HostProblem>();
        if (!doClientPortsGreet()) {
            problems.add(HostProblem.of(server.host(), Kind.NOT_CHECKED, """
                    It was not checked whether it reaches the other sites: with `handshake_first`, their client ports \
                    send no greeting."""));
        } else if (isPartitioned(server.location())) {
            problems.add(HostProblem.of(server.host(), Kind.PARTITION, """
                    It reaches no client port of the running servers in other sites. If it cannot reach their route \
                    ports either, the server will not join."""));
        } else {
            findClosedGateways(server).ifPresent(problems::add);
        }
        HostInventory inventory = hosts.inventory();
        List<ServerName> unfenced = hosts.servers().stream()
                .filter(other -> other.model().role() == Role.SERVER && isSameSite(other, server))
                .filter(other -> !inventory.isInspected(other.host()) && inventory.isLost(other.location()))
                .map(other -> other.model().name())
                .toList();
        if (server.model().role() == Role.SERVER && !unfenced.isEmpty()) {
            problems.add(HostProblem.of(server.host(), Kind.UNFENCED_NEIGHBOUR, """
                    %s [was|were] declared lost, but [its host is|their hosts are] unreachable. Unless a plan has \
                    fenced [it|them], [it starts|they start] at the next boot once this server runs. Keep [that \
                    host|those hosts] off.""", unfenced));
        }
        return problems;
    }

    /** A server needs a gateway connection to each other cluster. */
    private Optional<HostProblem> findClosedGateways(CompiledServer server) throws HostException {
        var closed = new ArrayList<String>();
        for (GatewaySpec.Remote remote : hosts.cluster().gatewaysOf(server.model())) {
            List<HostPort> addresses = findListeningGateways(remote);
            HostScript script = hosts.newScript();
            addresses.forEach(address -> script.call("probe_port", address.host(), address.port()));
            if (!addresses.isEmpty()
                    && !remote.name().equals(server.model().cluster())
                    && hosts.query(server.host(), script).isBlank()) {
                addresses.forEach(address -> closed.add(address.toString()));
            }
        }
        return closed.isEmpty()
                ? Optional.empty()
                : Optional.of(HostProblem.of(server.host(), Kind.PARTITION, """
                        Its servers may not join: it cannot connect to the [gateway|gateways] at %s. Open [that port|those \
                        ports] to this host.""", closed));
    }

    private List<HostPort> findListeningGateways(GatewaySpec.Remote remote) {
        return hosts.cluster().serversOfCluster(remote.name()).stream()
                .flatMap(other -> Stream.ofNullable(other.ports().gateway())
                        .filter(port -> hosts.findReport(other.host())
                                .filter(host -> host.server(ServerLocation.of(other))
                                        .ports()
                                        .contains(port))
                                .isPresent())
                        .map(port -> new HostPort(other.host(), port)))
                .filter(address -> remote.hosts().contains(address.toString()))
                .limit(MAX_PROBED_SERVERS)
                .toList();
    }

    /** Returns whether servers of other sites run, and the host of this server gets no greeting from them. */
    public boolean isPartitioned(ServerLocation location) throws HostException {
        Optional<CompiledServer> server = hosts.findCompiled(location);
        if (server.isEmpty() || !doClientPortsGreet()) {
            return false;
        }
        HostInventory inventory = hosts.inventory();
        List<CompiledServer> others = hosts.servers().stream()
                .filter(other -> !isSameSite(other, server.get())
                        && inventory.isInState(other.location(), InstalledServer.State.RUNNING))
                .limit(MAX_PROBED_SERVERS)
                .toList();
        for (CompiledServer other : others) {
            if (!hosts.query(
                            location.host(),
                            hosts.newScript()
                                    .call(
                                            "read_greeting",
                                            other.host(),
                                            other.model().ports().client()))
                    .isBlank()) {
                return false;
            }
        }
        return !others.isEmpty();
    }

    private boolean doClientPortsGreet() {
        TlsBlock tls = hosts.cluster().tls().forKind("client");
        return tls == null || !tls.handshakeFirst();
    }

    private static boolean isSameSite(CompiledServer first, CompiledServer second) {
        return Objects.equals(first.model().declaredSite(), second.model().declaredSite());
    }
}
