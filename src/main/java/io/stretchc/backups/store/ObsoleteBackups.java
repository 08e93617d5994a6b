package io.stretchc.backups.store;

import io.stretchc.backups.codec.StreamInspector;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.cluster.observe.QueryFault;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The backups of streams that no longer exist. */
public record ObsoleteBackups(BackupDirectory directory, Accounts accounts) {
    /**
     * Deletes those of the selected backups whose stream the cluster reports as not found, and returns them. A stream
     * whose servers are down still exists. Backups that {@code backup} has not put where they are always stay.
     */
    public List<BackupManifest> delete(Predicate<BackupManifest> isSelected) throws BackupException, QueryFault {
        var deleted = new ArrayList<BackupManifest>();
        for (BackupSearch.Candidate found :
                BackupSearch.findBelow(directory.root().toString())) {
            if (found.hasManifest() && found.backup().equals(directory.backupOf(found.account(), found.stream()))) {
                BackupManifest manifest = found.backup().manifest().orElseThrow();
                if (isSelected.test(manifest)
                        && new StreamInspector(accounts.query(found.account())).isNotFound(found.stream())) {
                    directory.delete(found.account(), found.stream());
                    deleted.add(manifest);
                }
            }
        }
        return deleted;
    }
}
