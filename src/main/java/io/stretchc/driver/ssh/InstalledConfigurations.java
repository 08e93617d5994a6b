package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.RouteVariables;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts.ConfigurationSource;
import io.stretchc.driver.Hosts.InstalledChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads what the hosts have installed, and compares it with the topology and the secrets of this machine. */
record InstalledConfigurations(SshHosts hosts) {
    /** Returns the configuration files of the running servers and stand-ins whose hosts were inspected. */
    List<ConfigurationSource> findSources() {
        var sources = new ArrayList<ConfigurationSource>();
        for (CompiledServer server : findRunningServers()) {
            ServerInspection installed =
                    hosts.findReport(server.host()).orElseThrow().server(server.location());
            String revision = hosts.setupOf(server).layout().currentRevision(server.location());
            Optional<String> path = installed.isManaged()
                    ? Optional.of(revision + "/" + HostLayout.CONFIGURATION)
                    : installed.findConfigurationPath();
            path.ifPresent(main -> sources.add(new ConfigurationSource(
                    server.model().name(), main, file -> read(server, installed, revision, HostLayout.resolve(file)))));
        }
        return sources;
    }

    /** The secret files of a revision are compared by digest, and never leave their host. */
    private @Nullable String read(CompiledServer server, ServerInspection installed, String revision, String path)
            throws ConfException {
        if (path.equals(revision + "/" + HostLayout.CONFIGURATION)) {
            return installed.configuration();
        }
        if (path.startsWith(revision + "/")) {
            return path.equals(revision + "/" + HostLayout.ACCOUNTS) ? installed.accounts() : null;
        }
        try {
            ReportSection file = ReportSection.parse(
                            hosts.query(server.host(), hosts.newScript().call("read_file", path)))
                    .getOrDefault("file", ReportSection.EMPTY);
            return file.has("content") ? file.text("content") : null;
        } catch (HostException e) {
            throw new ConfException(server.host() + ":" + path, e.getMessage());
        }
    }

    Map<ServerName, Instant> findModificationTimes() {
        var times = new TreeMap<ServerName, Instant>();
        for (CompiledServer server : findRunningServers()) {
            HostReport host = hosts.findReport(server.host()).orElseThrow();
            times.put(server.model().name(), host.server(server.location()).modified());
        }
        return times;
    }

    List<InstalledChange> findChangedSecrets() throws HostException {
        var changes = new ArrayList<InstalledChange>();
        for (CompiledServer server : findRunningServers()) {
            HostReport host = hosts.report(server.host());
            SecretTransfer.findAll(hosts, server, host).stream()
                    .filter(transfer -> !RouteVariables.isIntermediate(transfer.name()))
                    .filter(transfer -> transfer.replaces() || transfer.hasCertificates())
                    .forEach(transfer -> changes.add(new InstalledChange(
                            server.model().name(), transfer.describe(host), transfer.needsRestart())));
        }
        return changes;
    }

    /** Asks every running server: its process can still have the old value after its revision was replaced. */
    List<String> findValues(String variable) {
        var values = new LinkedHashSet<String>();
        for (CompiledServer server : findRunningServers()) {
            try {
                if (server.variables().contains(variable)) {
                    readValue(server, hosts.report(server.host()), variable).ifPresent(values::add);
                }
            } catch (HostException e) {
                // Another server may have the same value.
            }
        }
        return List.copyOf(values);
    }

    Optional<String> findValue(ServerName name, String variable) {
        CompiledServer server = findRunningServers().stream()
                .filter(running -> running.model().name().equals(name))
                .findFirst()
                .orElse(null);
        try {
            return server == null ? Optional.empty() : readValue(server, hosts.report(server.host()), variable);
        } catch (HostException e) {
            return Optional.empty(); // The operator is then asked for it.
        }
    }

    private Optional<String> readValue(CompiledServer server, HostReport host, String variable) throws HostException {
        HostScript script =
                hosts.selectServer(hosts.newScript(), server.location(), host).call("read_variable", variable);
        String value = ReportSection.parse(hosts.query(server.host(), script))
                .getOrDefault("variable", ReportSection.EMPTY)
                .text("value");
        return value.isEmpty() ? Optional.empty() : Optional.of(value);
    }

    private List<CompiledServer> findRunningServers() {
        return hosts.servers().stream()
                .filter(server -> server.model().role() != Role.ARBITER)
                .filter(server -> hosts.findReport(server.host())
                        .filter(host -> host.server(server.location()).isRunning())
                        .isPresent())
                .toList();
    }

    /**
     * Returns the servers on inspected hosts that need to be prepared: standby servers that are not installed as the
     * topology and this version require, and servers in service whose units or boot checks are out of date.
     */
    List<ServerLocation> findOutdated(ServerVersion version) throws HostException {
        var outdated = new ArrayList<ServerLocation>();
        for (CompiledServer server : hosts.servers()) {
            Optional<HostReport> host = hosts.findReport(server.host());
            if (host.isPresent() && isOutdated(server, host.get(), version)) {
                outdated.add(server.location());
            }
        }
        return outdated;
    }

    private boolean isOutdated(CompiledServer server, HostReport host, ServerVersion version) throws HostException {
        ServerInspection installed = host.server(server.location());
        boolean hasOtherSetup =
                !installed.setupDigest().equals(hosts.setupOf(server).digest());
        if (installed.isRunning()
                || (installed.isManaged() && installed.state() == InstalledServer.State.INTERRUPTED)) {
            return hasOtherSetup;
        }
        return server.model().role().votesOnly()
                && (hasOtherSetup
                        || !Revision.forInstallation(hosts, server, host, version)
                                .isInstalled(installed));
    }

    /** Returns the hosts that the installed servers know from earlier topologies. */
    List<String> findKnownHosts() {
        return hosts.servers().stream()
                .flatMap(server -> hosts.findReport(server.host()).stream()
                        .flatMap(host -> host.server(server.location()).knownHosts().stream()))
                .distinct()
                .toList();
    }
}
