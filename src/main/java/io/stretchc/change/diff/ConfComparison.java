package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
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
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.importer.ComparableSettings;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Secrets;
import io.stretchc.release.ReloadTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the configurations that servers run with those that a topology compiles to, by meaning and not by text. A
 * secret that the topology takes from an environment variable counts as equal while that variable is not set here.
 */
public final class ConfComparison {
    private final ConfigCompiler compiler;
    private final ReloadTable reloads;
    private final UnaryOperator<@Nullable String> environment;
    private final List<Warning> variableWarnings = new ArrayList<>();
    private final NavigableSet<String> newFiles = new TreeSet<>();

    /** How many of the compiled routes a configuration must list to count as equal. */
    enum RouteMatch {
        SUBSET,
        COMPLETE
    }

    /**
     * Creates a comparison.
     *
     * @param environment returns the value of an environment variable; null if it is not set
     */
    public ConfComparison(ConfigCompiler compiler, ReloadTable reloads, UnaryOperator<@Nullable String> environment) {
        this.compiler = compiler;
        this.reloads = reloads;
        this.environment = environment;
    }

    /**
     * Compares the files that a driver has installed for regular servers. Their list of routes must be complete, unless
     * the topology accepts other files than the compiled ones: the driver is the only one to update it.
     */
    List<ServerChange> installedServers(List<ServerConf> installed, ResolvedTopology after) {
        RouteMatch routes = after.source().acceptsOtherConfigurations() ? RouteMatch.SUBSET : RouteMatch.COMPLETE;
        // A list of routes in a secret file stays on the host, and is compared by the digest of that file.
        List<ServerConf> comparable = installed.stream()
                .map(conf -> conf.withSettings(withRouteAddresses(conf.settings(), after.backbone())))
                .toList();
        List<ServerModel> regular = after.backbone().servers();
        return servers(
                comparable,
                after,
                s -> s.role() == Role.SERVER || regular.contains(s),
                /* includeRequirements= */ true,
                routes);
    }

    /** Adds what a server needs besides its configuration: new files, and new variables, which need a restart. */
    private ServerChange withRequirements(ServerChange change, ServerConf running, String text, String accounts) {
        List<ConfBlock> parts = List.of(SettingChanges.read(text, ""), SettingChanges.read(accounts, ""));
        Set<String> known = running.referencedFiles();
        Stream.concat(
                        Stream.of("accounts.conf"),
                        parts.stream().map(ServerConf::referencedFiles).flatMap(Set::stream))
                .map(f -> f.replaceFirst("^(\\.\\./)+", ""))
                .filter(f -> !f.isEmpty() && known.stream().noneMatch(k -> ("/" + k).endsWith("/" + f)))
                .forEach(newFiles::add);
        ServerChange result = change;
        for (ConfBlock part : parts) {
            for (ClassifiedChange variable : ServerComparison.newVariables(part, running.environmentVariables())) {
                result = result.withSetting(variable);
            }
        }
        return result;
    }

    /** Returns the changes of the declared servers, followed by the servers that run but are not declared. */
    public List<ServerChange> servers(List<ServerConf> running, ResolvedTopology after) {
        return servers(running, after, s -> s.role() == Role.SERVER, /* includeRequirements= */ false);
    }

    /**
     * Returns the changes of the selected servers, followed by the servers that run but are not declared.
     *
     * @param wanted selects the declared servers to compare; of a server and its stand-in, which share a name, only one
     * @param includeRequirements whether new files and environment variables count as changes too
     */
    public List<ServerChange> servers(
            List<ServerConf> running,
            ResolvedTopology after,
            Predicate<ServerModel> wanted,
            boolean includeRequirements) {
        return servers(running, after, wanted, includeRequirements, RouteMatch.SUBSET);
    }

    private List<ServerChange> servers(
            List<ServerConf> running,
            ResolvedTopology after,
            Predicate<ServerModel> wanted,
            boolean includeRequirements,
            RouteMatch routes) {
        Map<String, ServerConf> runningByName = new TreeMap<>();
        running.forEach(s -> runningByName.put(s.name(), s));
        var changes = new ArrayList<ServerChange>();
        for (ClusterModel cluster : after.clusters()) {
            Map<ServerName, String> texts = compiler.texts(
                    cluster, wanted.and(s -> runningByName.containsKey(s.name().text())));
            if (texts.isEmpty() && !cluster.equals(after.backbone())) {
                continue;
            }
            String accounts = compiler.accounts(cluster).text();
            ConfReader reader = ConfReader.forCompiled(accounts, environment);
            for (ServerModel server : cluster.all().filter(wanted).toList()) {
                ServerConf conf = runningByName.remove(server.name().text());
                String text = texts.get(server.name());
                if (conf == null || text == null) {
                    changes.add(ServerChange.membershipChange(server.name(), cluster.name(), Effect.NEW));
                    continue;
                }
                ServerChange change =
                        compareServer(cluster, server, conf, parseCompiled(reader, cluster, server, text), routes);
                changes.add(includeRequirements ? withRequirements(change, conf, text, accounts) : change);
            }
            variableWarnings.addAll(variableWarnings(reader));
        }
        runningByName
                .values()
                .forEach(s -> changes.add(ServerChange.membershipChange(
                        new ServerName(s.name()), after.backbone().name(), Effect.GONE)));
        return changes;
    }

    /** Returns the warnings about new files and unreadable variables. Call it after {@link #servers}. */
    List<Warning> warnings() {
        var warnings = new ArrayList<>(variableWarnings);
        if (!newFiles.isEmpty()) {
            warnings.add(0, new Warning(new FileCause.NewReferencedFiles(List.copyOf(newFiles))));
        }
        return warnings;
    }

    static List<Warning> variableWarnings(ConfReader reader) {
        return reader.unreadableVariables().stream()
                .map(variable -> new Warning(new IncompleteComparison.VariableUnreadable(variable)))
                .toList();
    }

    /** Parses a compiled configuration into its normalized settings. */
    static ConfBlock parseCompiled(ConfReader reader, ClusterModel cluster, ServerModel server, String text) {
        try {
            return withRouteAddresses(
                    ConfNormalizer.normalize(reader.read(cluster.directory() + "/" + server.configPath(), text)),
                    cluster);
        } catch (ConfException e) {
            throw new IllegalStateException("a compiled configuration cannot be read", e);
        }
    }

    /**
     * Replaces the variable that holds the routes and their credentials by the addresses of the routes. This applies
     * only to a variable from an included file: a server reads its environment only when it starts, and learns new
     * routes from other servers.
     */
    static ConfBlock withRouteAddresses(ConfBlock compiled, ClusterModel cluster) {
        ConfBlock block = compiled.block("cluster");
        List<String> routes =
                cluster.routes().stream().map(r -> "nats://" + r).sorted().toList();
        return block.get("routes") instanceof UnresolvedVariable && compiled.containsKey("include")
                ? compiled.with("cluster", block.with("routes", routes))
                : compiled;
    }

    private ServerChange compareServer(
            ClusterModel cluster, ServerModel server, ServerConf running, ConfBlock compiled, RouteMatch routes) {
        var classifier = new ReloadClassifier(reloads, cluster.version(), cluster, running.settings(), compiled);
        var settings = new ArrayList<>(classifier.classifyAll(settingChanges(server, running, compiled, routes)));
        if (!settings.isEmpty()) {
            EncryptionChanges.between(running.settings(), compiled).ifPresent(settings::add);
        }
        return ServerChange.ofSettings(server.name(), cluster.name(), settings, List.of());
    }

    /**
     * Returns the settings in which a running configuration, or a server's report of it, differs from the compiled one.
     */
    static List<SettingChange> settingChanges(ServerModel server, ServerConf running, ConfBlock compiled) {
        return settingChanges(server, running, compiled, RouteMatch.SUBSET);
    }

    private static List<SettingChange> settingChanges(
            ServerModel server, ServerConf running, ConfBlock compiled, RouteMatch routes) {
        ConfBlock before = maskVariables(withIncludeCollapsed(running.settings(), compiled), compiled);
        if (!running.hasExplicitName()) {
            before.put("server_name", running.name(), null);
        }
        ConfBlock routed = withEquivalentRoutes(before, server, compiled, routes);
        return running.isReported() ? compareReported(routed, compiled) : SettingChanges.between(routed, compiled);
    }

    /** Returns the names of the settings that a server reports and that differ from a configuration. */
    public static List<String> namesOfReportedDifferences(ServerConf server, ConfBlock configuration) {
        return compareReported(maskVariables(server.settings(), configuration), configuration).stream()
                .map(SettingChange::name)
                .toList();
    }

    private static List<SettingChange> compareReported(ConfBlock reported, ConfBlock configuration) {
        ConfBlock wanted = ComparableSettings.of(configuration, reported);
        return SettingChanges.between(
                withoutLearnedGateways(ComparableSettings.of(reported, configuration), wanted), wanted);
    }

    /** Drops from a server's report the gateway addresses that it learned from other servers. */
    private static ConfBlock withoutLearnedGateways(ConfBlock reported, ConfBlock wanted) {
        ConfBlock gateway = reported.block("gateway");
        if (!(gateway.get("gateways") instanceof List<?> all)
                || !(wanted.block("gateway").get("gateways") instanceof List<?> declared)) {
            return reported;
        }
        List<Object> urls =
                all.stream().map(g -> matchDeclaredGateway(g, declared)).toList();
        return reported.with("gateway", gateway.with("gateways", urls));
    }

    private static Object matchDeclaredGateway(Object reported, List<?> declared) {
        for (Object wanted : declared) {
            if (reported instanceof ConfBlock block
                    && wanted instanceof ConfBlock other
                    && String.valueOf(block.get("name")).equals(String.valueOf(other.get("name")))
                    && block.get("urls") instanceof List<?> all
                    && other.get("urls") instanceof List<?> subset
                    && new HashSet<Object>(all).containsAll(subset)) {
                return wanted;
            }
        }
        return reported;
    }

    /**
     * Replaces the routes of a running configuration by the compiled ones if they are equivalent. A subset is
     * equivalent, because servers learn the other routes from each other unless {@code no_advertise} is set. A server
     * ignores the route to itself (2.9 to 2.15).
     */
    static ConfBlock withEquivalentRoutes(
            ConfBlock running, ServerModel server, ConfBlock compiled, RouteMatch routes) {
        ConfBlock cluster = running.block("cluster");
        boolean allowsSubset = routes == RouteMatch.SUBSET && !Boolean.TRUE.equals(cluster.get("no_advertise"));
        if (!(compiled.block("cluster").get("routes") instanceof List<?> all)
                || !(cluster.getOrDefault("routes", List.of()) instanceof List<?> urls)) {
            return running;
        }
        List<String> subset = urls.stream()
                .map(u -> u.toString().replaceFirst("//[^/@]*@", "//"))
                .toList();
        String ownRoute = "nats://" + server.routeAddress();
        boolean same =
                containsAllExcept(subset, all, ownRoute) && (allowsSubset || containsAllExcept(all, subset, ownRoute));
        if (!same && urls.isEmpty()) {
            return running;
        }
        return running.with("cluster", cluster.with("routes", same ? all : subset));
    }

    /** Returns whether every route of the subset is in the other list, or is the server's own. */
    private static boolean containsAllExcept(List<?> subset, List<?> all, String ownRoute) {
        var known = new HashSet<Object>(all);
        return subset.stream().allMatch(r -> known.contains(r) || r.equals(ownRoute));
    }

    /** Replaces the settings that come from a file that the compiled configuration includes by that include. */
    static ConfBlock withIncludeCollapsed(ConfBlock running, ConfBlock compiled) {
        String files = compiled.text("include");
        if (files == null) {
            return running;
        }
        var result = new ConfBlock();
        running.forEach((name, value) -> {
            Location place = running.location(name);
            boolean inside = place != null
                    && Stream.of(files.split(", ", -1)).anyMatch(f -> ("/" + place.file()).endsWith("/" + f));
            result.put(inside ? "include" : name, inside ? files : value, place);
        });
        return result;
    }

    /**
     * Replaces each value that the compiled configuration takes from a variable by that variable, and each secret that
     * it takes from a file by that file, so that they compare as equal.
     */
    private static ConfBlock maskVariables(ConfBlock running, ConfBlock compiled) {
        var result = new ConfBlock();
        Object secrets = running.containsKey("include") ? null : compiled.get("include");
        running.forEach((name, value) -> {
            if (secrets == null || compiled.containsKey(name) || !Secrets.isSecretKey(name)) {
                result.put(name, maskVariables(value, compiled.get(name)), running.location(name));
            } else {
                result.put("include", secrets, running.location(name));
            }
        });
        if (secrets != null && secrets.toString().startsWith("secrets/")) {
            result.put("include", secrets, null); // such a file defines only variables
        }
        return result;
    }

    private static Object maskVariables(Object running, @Nullable Object compiled) {
        if (compiled instanceof UnresolvedVariable) {
            return compiled;
        }
        if (running instanceof ConfBlock first && compiled instanceof ConfBlock second) {
            return maskVariables(first, second);
        }
        return running instanceof List<?> a
                        && compiled instanceof List<?> b
                        && !b.stream().allMatch(String.class::isInstance)
                ? maskVariables(a, b)
                : running;
    }

    /**
     * Orders the running items like their compiled counterparts. Both lists are sorted by text, and a variable sorts
     * differently from its value.
     */
    private static List<Object> maskVariables(List<?> running, List<?> compiled) {
        var unmatched = new ArrayList<Object>(running);
        var result = new ArrayList<Object>();
        for (Object item : compiled) {
            Object counterpart = findCounterpart(item, unmatched, compiled);
            if (counterpart != null) {
                unmatched.remove(counterpart);
                result.add(maskVariables(counterpart, item));
            }
        }
        result.addAll(unmatched);
        return result;
    }

    /** Returns the running item that corresponds to a compiled one; null if there is none. */
    private static @Nullable Object findCounterpart(Object compiled, List<Object> running, List<?> others) {
        if (running.contains(compiled)) {
            return compiled;
        }
        return running.stream()
                .filter(r ->
                        !others.contains(r) && (compiled instanceof UnresolvedVariable || hasSameIdentity(compiled, r)))
                .findFirst()
                .orElse(null);
    }

    private static boolean hasSameIdentity(Object compiled, Object running) {
        return compiled instanceof ConfBlock first
                && running instanceof ConfBlock second
                && SettingChanges.IDENTITY_KEYS.stream()
                        .allMatch(i -> first.get(i) instanceof UnresolvedVariable
                                || Objects.equals(first.get(i), second.get(i)));
    }
}
