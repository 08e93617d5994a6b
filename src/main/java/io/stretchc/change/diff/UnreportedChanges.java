package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.conf.Fingerprints.Part;
import io.stretchc.release.ReloadTable.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Turns what the {@link Fingerprints} of a server show into changes, and decides whether a reload is enough for them. */
final class UnreportedChanges {
    /** Stands for the settings of a server without fingerprints. The reload makes it report them. */
    static final ClassifiedChange UNIDENTIFIED = new ClassifiedChange(
            SettingChange.changed(SnapshotComparison.DIGEST, "(unknown)", "(compiled)"),
            Verdict.reload("the server does not show which files it has loaded"));

    private UnreportedChanges() {}

    /**
     * Returns a change for each file of which the server runs another version.
     *
     * @param target the normalized configuration that the server is to run
     * @param isExplained whether the accounts that the server lacks, and that are compared by themselves, are all that
     *     differs in {@link Part#STARTUP}
     */
    static List<ClassifiedChange> of(
            ServerState server, Fingerprints compiled, ConfBlock target, BooleanSupplier isExplained) {
        Fingerprints running = server.live().loadedFiles();
        List<Part> parts = running.partsDifferingFrom(compiled).stream()
                .filter(part -> part != Part.STARTUP || !isExplained.getAsBoolean())
                .toList();
        var changes = new ArrayList<ClassifiedChange>();
        if (parts.contains(Part.SERVER)) {
            changes.add(new ClassifiedChange(
                    changeOf(SnapshotComparison.DIGEST, Part.SERVER, running, compiled),
                    restart("only the fingerprint differs, so the setting is unknown")));
        }
        if (parts.contains(Part.ACCOUNTS)) {
            changes.add(new ClassifiedChange(
                    changeOf("accounts", Part.ACCOUNTS, running, compiled), verdictOnAccounts(server, parts, target)));
        }
        return changes;
    }

    private static Verdict verdictOnAccounts(ServerState server, List<Part> parts, ConfBlock target) {
        if (parts.contains(Part.STARTUP)) {
            return restart("variables, imports, exports or other settings differ that a reload may not apply");
        }
        return mayHaveLeafNodes(server, target)
                ? restart("users, permissions or limits differ, and a reload does not apply them to leaf nodes")
                : Verdict.reload("only users, permissions or limits differ");
    }

    private static boolean mayHaveLeafNodes(ServerState server, ConfBlock target) {
        ServerState.Links links = server.live().links();
        List<String> connected = links == null ? null : links.leafNodes();
        return connected == null ? target.containsKey("leafnodes") : !connected.isEmpty();
    }

    private static SettingChange changeOf(String name, Part part, Fingerprints running, Fingerprints compiled) {
        return new SettingChange(
                name,
                SnapshotComparison.DIGEST,
                SettingChange.How.CHANGED,
                "fingerprint " + running.hashOf(part),
                "fingerprint " + compiled.hashOf(part));
    }

    private static Verdict restart(String basis) {
        return new Verdict(/* isReloadable= */ false, basis);
    }
}
