package io.stretchc.cluster.status;

import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * Names a set of servers in a sentence, with a complete site standing for its servers: "site us and server emea_1".
 *
 * @param servers the servers outside these sites
 */
public record ServerPhrase(List<SiteName> sites, List<ServerName> servers) {
    public static ServerPhrase of(ResolvedTopology topology, Collection<ServerName> servers) {
        var sites = new ArrayList<SiteName>();
        var others = new TreeSet<>(servers);
        for (Site site : topology.source().sites()) {
            List<ServerName> inSite = ServerModel.names(topology.backbone().serversIn(site.name()));
            if (!inSite.isEmpty() && others.containsAll(inSite)) {
                sites.add(site.name());
                inSite.forEach(others::remove);
            }
        }
        return new ServerPhrase(sites, List.copyOf(others));
    }

    /** Names a stored {@link FailureScope}. */
    public static ServerPhrase ofScope(ResolvedTopology topology, SiteName scope) {
        var sites = new ArrayList<SiteName>();
        var servers = new ArrayList<ServerName>();
        for (String member : FailureScope.decode(scope)) {
            if (topology.source().site(new SiteName(member)).isPresent()) {
                sites.add(new SiteName(member));
            } else {
                servers.add(new ServerName(member));
            }
        }
        return new ServerPhrase(sites, servers);
    }

    public boolean isEmpty() {
        return sites.isEmpty() && servers.isEmpty();
    }

    public String text() {
        var parts = new ArrayList<String>();
        if (!sites.isEmpty()) {
            parts.add(DisplayedNames.list("site", sites));
        }
        if (!servers.isEmpty()) {
            parts.add(DisplayedNames.list("server", servers));
        }
        return String.join(" and ", parts);
    }

    /** Returns the text, followed by the predicate that agrees with its number. */
    public String with(String singular, String plural) {
        return text() + " " + (sites.size() + servers.size() == 1 ? singular : plural);
    }
}
