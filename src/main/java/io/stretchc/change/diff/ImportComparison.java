package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.compiler.compile.ConfText;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Location;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares imported configuration files with those that the new topology compiles to. Unlike in {@link ConfComparison},
 * the secrets are known here, so the compiled configurations are read with them, and every value is compared.
 */
public final class ImportComparison {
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
        Map<String, RouteLists.Match> routesByCluster = matchRoutes(imported, cluster);
        var changes = new ArrayList<ServerChange>();
        for (ServerConf server : imported) {
            ServerModel model = cluster.server(new ServerName(server.name())).orElseThrow();
            var reader = new ConfReader(
                    path -> findFile(path, accounts), environmentOf(server, secrets.missingValuesOf(model, cluster)));
            ConfBlock written = reader.read(model.configPath(), Objects.requireNonNull(texts.get(model.name())));
            var compiled = new TargetConfiguration(cluster, model, ConfNormalizer.normalize(written));
            RouteLists.Match routes = Objects.requireNonNull(routesByCluster.get(model.cluster()));
            List<SettingChange> differences =
                    RewrittenGateways.addTo(compiled.changesWithSecretsFrom(server, routes), server, written);
            ReloadClassifier classifier = compiled.classifierFor(server, cluster.version(), reloads);
            List<ClassifiedChange> settings = classifier.classifyAll(differences);
            changes.add(ServerChange.ofSettings(model.name(), cluster.name(), settings, List.of()));
        }
        return changes;
    }

    private static Map<String, RouteLists.Match> matchRoutes(List<ServerConf> servers, ClusterModel cluster) {
        return servers.stream()
                .collect(Collectors.groupingBy(
                        server -> cluster.server(new ServerName(server.name()))
                                .orElseThrow()
                                .cluster(),
                        Collectors.collectingAndThen(
                                Collectors.toList(),
                                members -> areConnected(members, cluster)
                                        ? RouteLists.Match.SUBSET
                                        : RouteLists.Match.COMPLETE)));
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
    private static UnaryOperator<@Nullable String> environmentOf(ServerConf server, Map<String, String> missing) {
        var values = new HashMap<>(missing);
        Location routes = server.settings().block("cluster").location("routes");
        if (routes != null && routes.fromEnvironment() && !server.routes().isEmpty()) {
            List<?> urls = server.settings().block("cluster").list("routes");
            values.putIfAbsent(
                    routes.variable(),
                    ConfText.quoted(urls.stream().map(Object::toString).toList()));
        }
        server.gateways().stream()
                .filter(remote -> remote.variable() != null && !remote.urls().isEmpty())
                .forEach(remote -> values.put(remote.variable(), ConfText.quoted(remote.knownUrls())));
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
