package io.stretchc.backups.store;

import io.stretchc.backups.codec.BackupFile;
import io.stretchc.backups.codec.StreamInspector;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StreamSource;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the streams of an account that rule out a restore into it. Each conflict is a sentence with its way out. */
public final class RestoreConflicts {
    private final String account;
    private final StreamInspector inspector;
    private final Set<String> existing;
    private final List<BackupFile> restored;

    private RestoreConflicts(
            String account, StreamInspector inspector, Set<String> existing, List<BackupFile> restored) {
        this.account = account;
        this.inspector = inspector;
        this.existing = existing;
        this.restored = restored;
    }

    /**
     * Lists the streams of an account.
     *
     * @param restored all backups that are to be restored into it
     */
    public static RestoreConflicts inAccount(String account, StreamInspector inspector, List<BackupFile> restored)
            throws QueryFault {
        return new RestoreConflicts(account, inspector, inspector.streamNames(), restored);
    }

    /** The meta leader accepts a restore with the subjects of another stream, and both would then store each message. */
    public List<String> findForNameAndSubjects(BackupFile backup) throws QueryFault {
        if (existing.contains(backup.stream())) {
            return List.of(
                    Messages.format("Stream `%s` already exists. To replace it, delete it first.", idOf(backup)));
        }
        var conflicts = new ArrayList<String>();
        var overlapping = new TreeSet<String>();
        for (String subject : existing.isEmpty() ? List.<String>of() : backup.subjects()) {
            overlapping.addAll(inspector.findStreamsWith(subject));
        }
        if (!overlapping.isEmpty()) {
            conflicts.add(Messages.format("""
                    The subjects of stream `%s` overlap with those of %s. Change the subjects of [that stream|those streams]
                    first.""", idOf(backup), overlapping));
        }
        restored.stream()
                .filter(other -> other.stream().compareTo(backup.stream()) > 0 && haveCommonSubject(backup, other))
                .map(other -> Messages.format(
                        "The subjects of the backups of `%s` and `%s` overlap. Select one with `--stream`.",
                        idOf(backup), idOf(other)))
                .forEach(conflicts::add);
        return conflicts;
    }

    private static boolean haveCommonSubject(BackupFile first, BackupFile second) {
        List<String> others = second.subjects();
        return first.subjects().stream()
                .anyMatch(subject -> others.stream().anyMatch(other -> Subjects.overlap(subject, other)));
    }

    /** A backup from another account would take any stream of this one for its origin, if it has the same name. */
    public List<String> findForOrigins(BackupFile backup) {
        return backup.origins().stream()
                .filter(origin -> !origin.isExternal())
                .map(StreamSource::name)
                .distinct()
                .filter(existing::contains)
                .map(origin -> Messages.format("""
                        Stream `%s` would copy from `%s`, which may be unrelated to its origin. Restore it before its origin or
                        together with it, into an account without that stream.""", idOf(backup), StreamPath.of(account, origin)))
                .toList();
    }

    private String idOf(BackupFile backup) {
        return StreamPath.of(account, backup.stream());
    }
}
