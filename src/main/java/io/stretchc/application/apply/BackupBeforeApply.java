package io.stretchc.application.apply;

import io.stretchc.application.backup.BackupRun;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.backups.manifest.BackupManifest.Outcome;
import io.stretchc.backups.store.BackupException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.Directories;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.backup.BackupView;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The backup that {@code apply --backup-to} takes before the first step. */
record BackupBeforeApply(Console console, Connection connection, ResolvedTopology topology) {
    private static final int PARALLEL_STREAMS = 2;
    private static final int CHUNK_BYTES = 128 << 10;
    private static final int WINDOW_BYTES = 8 << 20;

    /**
     * Backs up every stream that has a leader, or refuses. Streams and consumers without a leader are only named: they
     * cannot be backed up, and are usually the reason for the plan.
     */
    void take(String directory, ClusterSnapshot snapshot) throws ApplyFailure, QueryFault {
        BackupView result;
        try (var accounts = new LiveAccounts(connection.findCredentials(console, topology))) {
            result = new BackupRun(console, directory, PARALLEL_STREAMS, CHUNK_BYTES, WINDOW_BYTES)
                    .backUp(snapshot, accounts, List.of(), List.of());
        } catch (BackupException | CredentialsException e) {
            throw ApplyFailure.refused(
                    Reason.BACKUP_FAILED,
                    "the backup before the first step failed\n\nNo changes were made. %s",
                    Messages.toOneLine(e.getMessage()));
        }
        console.err().print(result.renderText());
        requireStreamsWithLeader(result, snapshot, directory);
    }

    /**
     * Backs up for a plan that resumes without its journal. A new backup would replace the earlier one, which may be
     * the only copy of messages that the plan has deleted since.
     */
    void takeUnlessPresent(String directory, ClusterSnapshot snapshot) throws ApplyFailure, QueryFault {
        if (Directories.list(Path.of(directory)).isEmpty()) {
            console.say("No backup from before this plan was found. Backing up the streams in their current state.");
            take(directory, snapshot);
        } else {
            console.say(Messages.format("""
                    Skipping the backup: `%s` may hold the only one from before this plan started. To verify it,
                    run: stretchc restore-stream %s --check""", directory, DisplayedArgument.quote(directory)));
        }
    }

    static void requireStreamsWithLeader(BackupView result, ClusterSnapshot snapshot, String directory)
            throws ApplyFailure {
        Set<StreamId> withLeader = snapshot.streams().stream()
                .filter(stream -> stream.live().leader() != null)
                .map(StreamId::of)
                .collect(Collectors.toSet());
        List<String> unsaved = result.results().stream()
                .filter(line -> line.outcome() instanceof Outcome.Failed)
                .filter(line -> withLeader.contains(new StreamId(line.account(), line.stream())))
                .map(line -> StreamPath.of(line.account(), line.stream()))
                .toList();
        if (!unsaved.isEmpty()) {
            throw ApplyFailure.refused(Reason.BACKUP_INCOMPLETE, """
                    cannot back up %s

                    No changes were made. The causes are listed above. The backups of the other streams are in %s.

                    Fix the causes, then run this command again. To apply the plan with an incomplete backup,
                    omit `--backup-to`.""", unsaved, DisplayedArgument.quote(directory));
        }
    }
}
