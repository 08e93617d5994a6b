package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.compiler.compile.ConfText;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.importer.SecretFiles;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.ReloadTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares imported configuration files with those that the new topology compiles to. Unlike in {@link ConfComparison},
 * the secrets are known here, so the compiled configurations are read with them, and every value is compared.
 */
public final class ImportComparison {
    private static final Pattern URL_CREDENTIALS = Pattern.compile("(?<=//)[^/]*@");
    private static final String NOT_SHOWN = "(not shown)";

    private final ConfigCompiler compiler;
    private final ReloadTable reloads;
    private final SecretFiles secrets;

    public ImportComparison(ConfigCompiler compiler, ReloadTable reloads, SecretFiles secrets) {
        this.compiler = compiler;
        this.reloads = reloads;
        this.secrets = secrets;
    }

    /** Returns the changes of each imported server. */
    public List<ServerChange> servers(List<ServerConf> imported, ResolvedTopology topology) throws ConfException {
        if (imported.stream().anyMatch(ServerConf::isReported)) {
            return new ConfComparison(compiler, reloads, variable -> null).servers(imported, topology);
        }
        ClusterModel cluster = topology.backbone();
        String accounts = compiler.accounts(cluster).text();
        Map<ServerName, String> texts = compiler.texts(cluster, server -> true);
        ConfComparison.RouteMatch routes =
                areConnected(imported, cluster) ? ConfComparison.RouteMatch.SUBSET : ConfComparison.RouteMatch.COMPLETE;
        var changes = new ArrayList<ServerChange>();
        for (ServerConf server : imported) {
            ServerModel model = cluster.server(new ServerName(server.name())).orElseThrow();
            var reader = new ConfReader(path -> findFile(path, accounts), environmentOf(server));
            ConfBlock compiled = ConfNormalizer.normalize(
                    reader.read(model.configPath(), Objects.requireNonNull(texts.get(model.name()))));
            var classifier = new ReloadClassifier(reloads, cluster.version(), cluster, server.settings(), compiled);
            List<ClassifiedChange> settings = classifier.classifyAll(compare(server, model, compiled, routes));
            changes.add(ServerChange.ofSettings(model.name(), cluster.name(), settings, List.of()));
        }
        return changes;
    }

    private static List<SettingChange> compare(
            ServerConf server, ServerModel model, ConfBlock compiled, ConfComparison.RouteMatch routes) {
        ConfBlock before = ConfComparison.withIncludeCollapsed(server.settings(), compiled);
        Object name = before.get("server_name");
        if (name == null || name instanceof UnresolvedVariable) { // The reader reports an unknown name.
            before = before.with("server_name", server.name());
        }
        ConfBlock after = withoutRouteCredentials(compiled);
        var changes = new ArrayList<>(
                SettingChanges.between(ConfComparison.withEquivalentRoutes(before, model, after, routes), after));
        Set<String> compiledCredentials = routeCredentials(compiled);
        if (!compiledCredentials.isEmpty() && !compiledCredentials.containsAll(routeCredentials(before))) {
            changes.add(new SettingChange(
                    "cluster.routes.password", "cluster.routes", SettingChange.How.CHANGED, NOT_SHOWN, NOT_SHOWN));
        }
        return changes;
    }

    private static ConfBlock withoutRouteCredentials(ConfBlock conf) {
        ConfBlock cluster = conf.block("cluster");
        List<String> routes = cluster.list("routes").stream()
                .map(url -> URL_CREDENTIALS.matcher(url.toString()).replaceFirst(""))
                .toList();
        return routes.isEmpty() ? conf : conf.with("cluster", cluster.with("routes", routes));
    }

    /** Returns the credentials in the route URLs, with the empty string for a URL that has none. */
    private static Set<String> routeCredentials(ConfBlock conf) {
        return conf.block("cluster").list("routes").stream()
                .map(url -> URL_CREDENTIALS.matcher(url.toString()))
                .map(credentials -> credentials.find() ? credentials.group() : "")
                .collect(Collectors.toSet());
    }

    /** Servers learn routes from each other only if the routes that they list connect them all. */
    private static boolean areConnected(List<ServerConf> servers, ClusterModel cluster) {
        var neighbours = new HashMap<String, Set<String>>();
        var addresses = new ArrayList<String>();
        for (ServerConf server : servers) {
            String address = cluster.server(new ServerName(server.name()))
                    .orElseThrow()
                    .routeAddress()
                    .toString();
            addresses.add(address);
            for (String route : server.routes()) {
                neighbours.computeIfAbsent(address, absent -> new HashSet<>()).add(route);
                neighbours.computeIfAbsent(route, absent -> new HashSet<>()).add(address);
            }
        }
        var reached = new HashSet<>(Set.of(addresses.get(0)));
        var pending = new ArrayDeque<>(reached);
        while (!pending.isEmpty()) {
            neighbours.getOrDefault(pending.pop(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(pending::add);
        }
        return reached.containsAll(addresses);
    }

    private @Nullable String findFile(String path, String accounts) {
        String name = path.replaceFirst(".*\\.\\./", ""); // relative to accounts.conf
        return name.equals("accounts.conf") ? accounts : secrets.contentByFile().get(name);
    }

    /** A server keeps the variables that it has, and gets those that the import asks for. */
    private UnaryOperator<@Nullable String> environmentOf(ServerConf server) {
        var values = new HashMap<>(secrets.missingValues());
        server.settings().visit((parent, name, value) -> {
            Location location = parent.location(name);
            boolean isScalar = parent.get(name) instanceof String || parent.get(name) instanceof Number;
            if (isScalar && location != null && location.fromEnvironment()) {
                values.put(
                        location.variable(), value instanceof String text ? ConfText.quoted(text) : value.toString());
            }
        });
        return values::get;
    }
}
