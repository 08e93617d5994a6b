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

/** Servers that are to be stopped, by name or by site, and the topology file. */
final class ChosenServers extends Options {
    private final Value<List<String>> words =
            arguments("1..*", "[SERVER...] TOPOLOGY", "Servers to stop, then the topology file.");
    private final Value<@Nullable String> site = text("--site SITE", "Stop all servers of this site.");

    /** The topology file. */
    String file() {
        if ((words.get().size() == 1) == (site.get() == null)) {
            throw misuse("Give servers before the topology file, or a site with --site.");
        }
        return words.get().get(words.get().size() - 1);
    }

    /** The servers or their site, as {@code plan --stop} takes them. */
    String typed() {
        return site.get() == null
                ? named().stream().map(ShownWord::of).collect(Collectors.joining(","))
                : ShownWord.of(site.get());
    }

    private List<String> named() {
        return words.get().subList(0, words.get().size() - 1);
    }

    /** The servers. */
    List<ServerName> of(ResolvedTopology topology) {
        if (site.get() != null) {
            List<ServerName> of = ServerModel.names(topology.backbone().in(new SiteName(site.get())));
            if (of.isEmpty()) {
                List<SiteName> sites =
                        topology.source().sites().stream().map(Site::name).toList();
                throw misuse(Messages.text(
                        "The topology has no servers in a site `%s`; its sites are %s.", site.get(), sites));
            }
            return of;
        }
        List<ServerName> known = ServerModel.names(topology.backbone().servers());
        List<String> unknown =
                named().stream().filter(s -> !known.contains(new ServerName(s))).toList();
        if (!unknown.isEmpty()) {
            boolean site = topology.source().sites().stream()
                    .anyMatch(s -> unknown.contains(s.name().text()));
            throw misuse("The topology has no server " + Messages.all(unknown) + "; it has " + Messages.all(known) + "."
                    + (site ? " For a site, use --site." : ""));
        }
        return named().stream().distinct().map(ServerName::new).toList();
    }
}
