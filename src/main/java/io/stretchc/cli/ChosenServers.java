package io.stretchc.cli;

import io.stretchc.cluster.status.ShownWord;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Servers that are to be stopped, by name or by site, and the topology file. */
final class ChosenServers {

    @Parameters(
            arity = "1..*",
            paramLabel = "[SERVER...] TOPOLOGY",
            hideParamSyntax = true,
            description = "Servers to stop, then the topology file.")
    private List<String> arguments = List.of();

    @Option(names = "--site", paramLabel = "SITE", description = "Stop all servers of this site.")
    private @Nullable String site;

    /** The topology file. */
    String file() {
        if ((arguments.size() == 1) == (site == null)) {
            throw new UsageException("Give servers before the topology file, or a site with --site.");
        }
        return arguments.get(arguments.size() - 1);
    }

    /** The servers or their site, as {@code plan --stop} takes them. */
    String typed() {
        return site == null ? named().stream().map(ShownWord::of).collect(Collectors.joining(",")) : ShownWord.of(site);
    }

    private List<String> named() {
        return arguments.subList(0, arguments.size() - 1);
    }

    /** The servers. */
    List<ServerName> of(ResolvedTopology topology) {
        if (site != null) {
            List<ServerName> of = ServerModel.names(topology.backbone().in(new SiteName(site)));
            if (of.isEmpty()) {
                List<SiteName> sites =
                        topology.source().sites().stream().map(Site::name).toList();
                throw new UsageException(
                        Messages.text("The topology has no servers in a site `%s`; its sites are %s.", site, sites));
            }
            return of;
        }
        List<ServerName> known = ServerModel.names(topology.backbone().servers());
        List<String> unknown =
                named().stream().filter(s -> !known.contains(new ServerName(s))).toList();
        if (!unknown.isEmpty()) {
            boolean site = topology.source().sites().stream()
                    .anyMatch(s -> unknown.contains(s.name().text()));
            throw new UsageException("The topology has no server " + Messages.all(unknown) + "; it has "
                    + Messages.all(known) + "." + (site ? " For a site, use --site." : ""));
        }
        return named().stream().distinct().map(ServerName::new).toList();
    }
}
