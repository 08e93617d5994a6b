package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.ReloadGap;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.release.ReloadTable;
import io.stretchc.release.ReloadTable.Verdict;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides for each difference between two configurations of a server whether a reload is enough. */
final class ReloadClassifier {
    private final ReloadTable table;
    private final @Nullable ServerVersion version;
    private final ClusterModel cluster;
    private final ReloadRows rows;
    private final ConfBlock before;
    private final ConfBlock after;

    /**
     * Creates a classifier for two normalized configurations.
     *
     * @param version the version that would reload; null if it is unknown
     */
    ReloadClassifier(
            ReloadTable table,
            @Nullable ServerVersion version,
            ClusterModel cluster,
            ConfBlock before,
            ConfBlock after) {
        this.table = table;
        this.version = version;
        this.cluster = cluster;
        this.before = before;
        this.after = after;
        rows = new ReloadRows(
                before.block("accounts"),
                after.block("accounts"),
                cluster.servers().size() > 1);
    }

    /** Classifies some of the differences between the two configurations. */
    List<ClassifiedChange> classifyAll(List<SettingChange> changes) {
        if (changes.isEmpty()) {
            return List.of();
        }
        var keys = new ChangedKeys(before, after);
        var classified = new ArrayList<ClassifiedChange>();
        for (SettingChange change : changes) {
            List<ChangedKey> own = keys.within(change.name());
            classified.add(own.isEmpty() ? classify(change) : classify(change, own));
        }
        return classified;
    }

    /**
     * Classifies all differences between two configurations as they are written. Keys that the normalized ones have
     * under another name are counted with the first change.
     */
    List<ClassifiedChange> classifyWritten(List<SettingChange> changes, ConfBlock old, ConfBlock now) {
        if (changes.isEmpty()) {
            return List.of();
        }
        var keys = new ChangedKeys(ConfNormalizer.normalize(old), ConfNormalizer.normalize(now));
        var classified = new ArrayList<ClassifiedChange>();
        for (SettingChange change : changes) {
            List<ChangedKey> renamed = classified.isEmpty() ? keys.besides(changes) : List.of();
            classified.add(classify(change, Lists.concat(keys.within(change.name()), renamed)));
        }
        return classified;
    }

    /** A server reloads a new or removed block only if it reloads every setting in it. */
    private ClassifiedChange classify(SettingChange change, List<ChangedKey> keys) {
        ClassifiedChange whole = classify(change).withKeys(keys);
        return keys.stream()
                .filter(key -> whole.verdict().isReloadable() && key.name().startsWith(change.name() + "."))
                .flatMap(key -> key.findRestartVerdict(table, version).stream())
                .findFirst()
                .map(restart -> new ClassifiedChange(change, restart, ReloadGap.NONE, keys))
                .orElse(whole);
    }

    private ClassifiedChange classify(SettingChange change) {
        String setting = rows.settingOf(change);
        String how = change.how().word();
        if (table.isInert(setting, how, version)) {
            String basis = table.verdict(setting, how, version).basis() + describeImpact(setting);
            return new ClassifiedChange(change, Verdict.restart(basis), ReloadGap.ALL_CLIENTS);
        }
        ClassifiedChange classified = ClassifiedChange.classify(change, table, version);
        if (!classified.verdict().isReloadable()) {
            return classified;
        }
        // Only a reload can turn TLS of the routes on or off without partitioning the server.
        if (breaksStreamImports() && !change.kind().equals("cluster.tls")) {
            return new ClassifiedChange(
                    change, Verdict.restart("any reload breaks stream imports on " + version), ReloadGap.ALL_CLIENTS);
        }
        if (table.isInert(rows.leafSettingOf(change), how, version)) {
            String caveat = declaresLeafConnections() ? ", unless a leaf node uses it" : "";
            return new ClassifiedChange(
                    change, Verdict.reload(classified.verdict().basis() + caveat), ReloadGap.LEAF_NODES);
        }
        return classified;
    }

    private boolean breaksStreamImports() {
        return version != null
                && !ServerFact.STREAM_IMPORTS_SURVIVE_RELOAD.isTrueFor(version)
                && rows.hasRoutedStreamImports();
    }

    private static String describeImpact(String setting) {
        return switch (setting) {
            case ReloadRows.NEW_SERVICE_IMPORTER -> ": its service imports would have no responders";
            case ReloadRows.NEW_STREAM_EXPORTER -> ": existing subscribers would miss its exported messages";
            default -> "";
        };
    }

    private boolean declaresLeafConnections() {
        return !cluster.remotes().isEmpty()
                || !cluster.access().hubs().isEmpty()
                || cluster.servers().stream().anyMatch(server -> server.ports().leaf() != null);
    }
}
