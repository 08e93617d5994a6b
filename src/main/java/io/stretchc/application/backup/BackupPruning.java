package io.stretchc.application.backup;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.store.BackupDirectory;
import io.stretchc.backups.store.BackupException;
import io.stretchc.backups.store.ObsoleteBackups;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code backup --prune}: deletes the backups of the cluster's deleted streams. */
public record BackupPruning(
        Console console, ResolvedTopology topology, ClusterSnapshot snapshot, LiveAccounts accounts) {
    /** A declared stream keeps its backup, because it was lost and not given up. An empty list selects all accounts. */
    public void prune(String directoryName, List<String> onlyAccounts) throws BackupException, QueryFault {
        Set<StreamId> wanted = Stream.concat(
                        topology.source().streams().stream().map(StreamId::of),
                        snapshot.streams().stream().map(StreamId::of))
                .collect(Collectors.toSet());
        try (var directory = BackupDirectory.open(directoryName)) {
            List<BackupManifest> deleted = new ObsoleteBackups(directory, accounts)
                    .delete(backup -> backup.cluster().equals(snapshot.cluster())
                            && (onlyAccounts.isEmpty() || onlyAccounts.contains(backup.account()))
                            && accounts.hasCredentials(backup.account())
                            && !wanted.contains(idOf(backup)));
            deleted.forEach(backup -> console.say(Messages.format(
                    "Deleted the backup of `%s`, because the stream no longer exists.",
                    idOf(backup).path())));
        }
    }

    private static StreamId idOf(BackupManifest backup) {
        return new StreamId(backup.account(), backup.stream());
    }
}
