package io.stretchc.compiler.compile;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.template.Template;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Compiles a topology that passed its checks into configuration files. The same topology always gives the same bytes.
 */
public record ConfigCompiler(Templates templates) {
    /** Returns the server configurations, account files and CLI contexts of all clusters, ordered by path. */
    public List<ConfigFile> compile(ResolvedTopology topology) {
        var files = new ArrayList<ConfigFile>();
        for (ClusterModel cluster : topology.clusters()) {
            files.addAll(servers(cluster, s -> true));
            files.add(accounts(cluster));
            files.addAll(ContextWriter.contexts(cluster));
        }
        files.sort(Comparator.comparing(ConfigFile::path));
        return files;
    }

    /** Returns the configurations of the servers and standbys of a cluster that match the predicate. */
    public List<ConfigFile> servers(ClusterModel cluster, Predicate<ServerModel> wanted) {
        Access access = cluster.access();
        var accounts = new LinkedHashMap<SiteName, String>();
        access.sitesWithMappings().forEach(site -> accounts.put(site, renderInlineAccounts(access.forSite(site))));
        var view = new ServerView(cluster, accounts);
        Template template = templates.server();
        return cluster.all()
                .filter(wanted)
                .map(s -> new ConfigFile(
                        cluster.directory() + "/" + s.configPath(),
                        FingerprintWriter.addToServer(
                                template.render(view.of(s)),
                                s.site() == null ? "" : accounts.getOrDefault(s.site(), ""))))
                .toList();
    }

    /** Returns the configuration text of each server of a cluster, without its standbys. */
    public Map<ServerName, String> texts(ClusterModel cluster) {
        return texts(
                cluster,
                s -> s.role() == Role.SERVER
                        || (s.role() == Role.STAND_IN && cluster.servers().contains(s)));
    }

    /** Returns the configuration text of each server and standby that matches the predicate. */
    public Map<ServerName, String> texts(ClusterModel cluster, Predicate<ServerModel> wanted) {
        var texts = new LinkedHashMap<ServerName, String>();
        List<ConfigFile> files = servers(cluster, wanted);
        cluster.all()
                .filter(wanted)
                .forEach(s -> texts.put(s.name(), files.get(texts.size()).text()));
        return texts;
    }

    /** Returns {@code accounts.conf}, which every server includes unless its site has subject mappings of its own. */
    public ConfigFile accounts(ClusterModel cluster) {
        return new ConfigFile(
                cluster.directory() + "/accounts.conf",
                renderAccounts(cluster.access().forSite(null)));
    }

    private String renderAccounts(Access access) {
        return FingerprintWriter.addToAccounts(templates.accounts().render(AccountsView.of(access)));
    }

    /**
     * Renders the accounts for embedding in a server configuration: without the header comment, and with includes
     * adjusted, since that file is one directory below {@code accounts.conf}.
     */
    private String renderInlineAccounts(Access access) {
        return renderAccounts(access)
                .replaceFirst("^#.*\n", "")
                .stripTrailing()
                .replaceAll("(?m)^( *include \"?)", "$1../");
    }
}
