package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.ReloadTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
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
        RouteLists.Match routes =
                after.source().acceptsOtherConfigurations() ? RouteLists.Match.SUBSET : RouteLists.Match.COMPLETE;
        // A list of routes in a secret file stays on the host, and is compared by the digest of that file.
        List<ServerConf> comparable = installed.stream()
                .map(conf -> after.backbone()
                        .server(new ServerName(conf.name()))
                        .map(server -> RouteLists.withAddresses(conf.settings(), after.backbone(), server))
                        .map(conf::withSettings)
                        .orElse(conf))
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
        // The running settings are normalized, and so lack the variable of a gateway to the server's own cluster.
        for (ConfBlock part : List.of(ConfNormalizer.normalize(parts.get(0)), parts.get(1))) {
            for (ClassifiedChange variable : ClassifiedChange.ofNewVariables(part, running.environmentVariables())) {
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
        return servers(running, after, wanted, includeRequirements, RouteLists.Match.SUBSET);
    }

    private List<ServerChange> servers(
            List<ServerConf> running,
            ResolvedTopology after,
            Predicate<ServerModel> wanted,
            boolean includeRequirements,
            RouteLists.Match routes) {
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
            var readers = new CompiledReaders(cluster, accounts, environment);
            for (ServerModel server : cluster.all().filter(wanted).toList()) {
                ServerConf conf = runningByName.remove(server.name().text());
                String text = texts.get(server.name());
                if (conf == null || text == null) {
                    changes.add(ServerChange.membershipChange(server.name(), cluster.name(), Effect.NEW));
                    continue;
                }
                ServerChange change = compareServer(
                        conf, TargetConfiguration.parse(readers.readerOf(server), cluster, server, text), text, routes);
                changes.add(includeRequirements ? withRequirements(change, conf, text, accounts) : change);
            }
            variableWarnings.addAll(readers.variableWarnings());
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
            warnings.add(0, new FileWarning.NewReferencedFiles(List.copyOf(newFiles)));
        }
        return warnings;
    }

    private ServerChange compareServer(
            ServerConf running, TargetConfiguration compiled, String text, RouteLists.Match routes) {
        ClusterModel cluster = compiled.cluster();
        ReloadClassifier classifier = compiled.classifierFor(running, cluster.version(), reloads);
        List<SettingChange> changes = compiled.changesFrom(running, routes);
        // How the gateways are written matters only to a server that must reload.
        List<ClassifiedChange> settings = classifier.classifyAll(
                changes.isEmpty() ? changes : RewrittenGateways.addTo(changes, running, SettingChanges.read(text, "")));
        return ServerChange.ofSettings(compiled.server().name(), cluster.name(), settings, List.of());
    }

    /** Returns the names of the settings that a server reports and that differ from a configuration. */
    public static List<String> namesOfReportedDifferences(ServerConf server, ConfBlock configuration) {
        ConfBlock reported = VariableMask.apply(server.settings(), configuration);
        return TargetConfiguration.compareReported(reported, configuration).stream()
                .map(SettingChange::name)
                .toList();
    }
}
