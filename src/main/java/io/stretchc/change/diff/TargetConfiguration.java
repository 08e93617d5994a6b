package io.stretchc.change.diff;

import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.importer.ComparableSettings;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ReloadTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration that a topology compiles to for one server. Files, imported files and the reports of servers are
 * all compared with it here.
 *
 * @param settings its settings, normalized by {@link ConfNormalizer}
 */
record TargetConfiguration(ClusterModel cluster, ServerModel server, ConfBlock settings) {
    private static final String NOT_SHOWN = "(not shown)";

    /** Parses the text of a compiled configuration. */
    static TargetConfiguration parse(ConfReader reader, ClusterModel cluster, ServerModel server, String text) {
        try {
            ConfBlock settings = reader.read(cluster.directory() + "/" + server.configPath(), text);
            return new TargetConfiguration(
                    cluster, server, RouteLists.withAddresses(ConfNormalizer.normalize(settings), cluster, server));
        } catch (ConfException e) {
            throw new IllegalStateException("a compiled configuration cannot be read", e);
        }
    }

    /**
     * Returns the changes from a running configuration, or from a server's report of it. A value that only the server
     * knows counts as equal.
     */
    List<SettingChange> changesFrom(ServerConf running, RouteLists.Match routes) {
        ConfBlock masked = VariableMask.apply(comparableSettingsOf(running), settings);
        ConfBlock before = RouteLists.withEquivalentRoutes(masked, server, settings, routes);
        return running.isReported() ? compareReported(before, settings) : SettingChanges.between(before, settings);
    }

    /** Returns the changes from a running configuration, secrets included. These settings must have been read with them. */
    List<SettingChange> changesWithSecretsFrom(ServerConf running, RouteLists.Match routes) {
        ConfBlock before = comparableSettingsOf(running);
        ConfBlock after = RouteLists.withoutCredentials(settings);
        var changes = new ArrayList<>(
                SettingChanges.between(RouteLists.withEquivalentRoutes(before, server, after, routes), after));
        if (RouteLists.haveOtherCredentials(before, settings)) {
            changes.add(new SettingChange(
                    "cluster.routes.password", "cluster.routes", SettingChange.How.CHANGED, NOT_SHOWN, NOT_SHOWN));
        }
        return changes;
    }

    /** Returns the classifier for the changes of a server that runs this version and configuration. */
    ReloadClassifier classifierFor(ServerConf running, @Nullable ServerVersion version, ReloadTable reloads) {
        return new ReloadClassifier(reloads, version, cluster, running.settings(), settings);
    }

    /** A server whose configuration does not name it has the name under which it was found. */
    private ConfBlock comparableSettingsOf(ServerConf running) {
        ConfBlock collapsed = withIncludeCollapsed(running.settings());
        Object name = running.settings().get("server_name");
        return name == null || name instanceof UnresolvedVariable
                ? collapsed.with("server_name", running.name())
                : collapsed;
    }

    /** Replaces the settings that come from a file that the compiled configuration includes by that include. */
    private ConfBlock withIncludeCollapsed(ConfBlock running) {
        String files = settings.text("include");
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

    /** Compares the settings that servers report, and no others. */
    static List<SettingChange> compareReported(ConfBlock reported, ConfBlock configuration) {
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
}
