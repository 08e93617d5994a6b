package io.stretchc.cli;

import io.stretchc.cluster.status.DisplayedArgument;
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
final class ServerSelection {

    @Parameters(
            arity = "1..*",
            paramLabel = "[SERVER...] TOPOLOGY",
            hideParamSyntax = true,
            description = "Servers to stop, then the topology file.")
    private List<String> arguments = List.of();

    @Option(names = "--site", paramLabel = "SITE", description = "Stop all servers of this site.")
    private @Nullable String site;

    /** Returns the last argument, after checking that either servers or a site are given. */
    String topologyFile() {
        boolean hasServers = arguments.size() > 1;
        boolean hasSite = site != null;
        if (hasServers == hasSite) {
            throw new UsageException("Give servers before the topology file, or a site with --site.");
        }
        return arguments.get(arguments.size() - 1);
    }

    /** Formats the selection as the value of {@code plan --stop}. */
    String toStopArgument() {
        return site == null
                ? serverNames().stream().map(DisplayedArgument::quote).collect(Collectors.joining(","))
                : DisplayedArgument.quote(site);
    }

    private List<String> serverNames() {
        return arguments.subList(0, arguments.size() - 1);
    }

    /** Returns the selected servers, after checking that the topology has them. */
    List<ServerName> resolve(ResolvedTopology topology) {
        return site == null ? resolveNames(topology) : resolveSite(topology, site);
    }

    private static List<ServerName> resolveSite(ResolvedTopology topology, String site) {
        List<ServerName> servers = ServerModel.names(topology.backbone().serversIn(new SiteName(site)));
        if (servers.isEmpty()) {
            List<SiteName> sites =
                    topology.source().sites().stream().map(Site::name).toList();
            throw new UsageException(
                    Messages.format("The topology has no servers in a site `%s`; its sites are %s.", site, sites));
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
            throw new UsageException("The topology has no server " + Messages.quoteAll(unknown) + "; it has "
                    + Messages.quoteAll(known) + "." + (namesSite ? " For a site, use --site." : ""));
        }
        return serverNames().stream().distinct().map(ServerName::new).toList();
    }
}
