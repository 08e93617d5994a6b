package io.stretchc.cli.common;

import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments {@code [SERVER...] TOPOLOGY} or {@code --site SITE TOPOLOGY}, which select servers to stop. */
public final class ServerSelection {

    @Parameters(
            arity = "1..*",
            paramLabel = "[SERVER...] TOPOLOGY",
            hideParamSyntax = true,
            description = "Servers to stop, followed by the topology file.")
    private List<String> arguments = List.of();

    @Option(names = "--site", paramLabel = "SITE", description = "Select all servers of this site.")
    private @Nullable String site;

    /** Returns the last argument, after checking that either servers or a site are given. */
    public String topologyFile() {
        boolean hasServers = arguments.size() > 1;
        boolean hasSite = site != null;
        if (hasServers == hasSite) {
            throw new UsageException("pass either server names before the topology file, or --site");
        }
        return arguments.get(arguments.size() - 1);
    }

    /** Returns the one of two mirrored sites that has the selected servers. */
    public SiteName findSite(MirroredTopology topology) {
        List<SiteName> sites = site == null
                ? resolveSites(topology)
                : topology.sites().stream().filter(new SiteName(site)::equals).toList();
        if (sites.size() != 1) {
            throw new UsageException(Messages.format("""
                    the selected servers must be in one of the sites %s

                    Each site is a cluster of its own. Check the servers of each separately.""", topology.sites()));
        }
        return sites.get(0);
    }

    private List<SiteName> resolveSites(MirroredTopology topology) {
        return serverNames().stream()
                .flatMap(name -> topology.findSiteOfServer(new ServerName(name)).stream())
                .distinct()
                .toList();
    }

    /** Formats the selection as the value of {@code plan --drain}. */
    public String toStopArgument() {
        return names().stream().map(DisplayedArgument::quote).collect(Collectors.joining(","));
    }

    /** Returns the selected site, or else the selected servers. */
    public List<String> names() {
        return site == null ? serverNames() : List.of(site);
    }

    private List<String> serverNames() {
        return arguments.subList(0, arguments.size() - 1);
    }

    /** Returns the selected servers, after checking that the topology has them. */
    public List<ServerName> resolve(ResolvedTopology topology) {
        return site == null ? resolveNames(topology) : resolveSite(topology, site);
    }

    private static List<ServerName> resolveSite(ResolvedTopology topology, String site) {
        List<ServerName> servers = ServerModel.names(topology.backbone().serversIn(new SiteName(site)));
        if (servers.isEmpty()) {
            List<SiteName> sites =
                    topology.source().sites().stream().map(Site::name).toList();
            throw new UsageException(
                    Messages.format("the topology has no servers in site `%s`\n\nSites: %s", site, sites));
        }
        return servers;
    }

    private List<ServerName> resolveNames(ResolvedTopology topology) {
        List<ServerName> known = ServerModel.names(topology.backbone().servers());
        List<String> unknown = serverNames().stream()
                .filter(name -> !known.contains(new ServerName(name)))
                .toList();
        if (!unknown.isEmpty()) {
            boolean namesSite = topology.source().sites().stream()
                    .anyMatch(s -> unknown.contains(s.name().text()));
            throw new UsageException("the topology has no server " + Messages.quoteAll(unknown) + "\n\nServers: "
                    + Messages.quoteAll(known) + (namesSite ? "\nTo select a site, use --site." : ""));
        }
        return serverNames().stream().distinct().map(ServerName::new).toList();
    }
}
