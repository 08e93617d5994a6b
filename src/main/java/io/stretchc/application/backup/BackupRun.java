package io.stretchc.application.backup;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.backups.manifest.BackupManifest.Outcome;
import io.stretchc.backups.store.BackupDirectory;
import io.stretchc.backups.store.BackupException;
import io.stretchc.backups.store.StreamBackups;
import io.stretchc.backups.store.StreamBackups.Target;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.system.Threads;
import io.stretchc.release.ServerFact;
import io.stretchc.render.BackupView;
import io.stretchc.render.BackupView.Line;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Backs up the streams that a snapshot shows, several at a time. */
public record BackupRun(Console console, String outputDirectory, int parallel, int chunkBytes, int windowBytes) {
    private static final Duration CHUNK_TIMEOUT = Duration.ofSeconds(20);

    /** Selects the streams to back up; empty lists select all. */
    public BackupView take(
            ClusterSnapshot snapshot, LiveAccounts accounts, List<String> onlyAccounts, List<String> onlyStreams)
            throws QueryFault, BackupException {
        List<StreamState> selected = snapshot.streams().stream()
                .filter(s -> onlyAccounts.isEmpty() || onlyAccounts.contains(s.account()))
                .filter(s -> onlyStreams.isEmpty() || onlyStreams.contains(s.name()))
                .toList();
        for (String name : onlyStreams) {
            if (selected.stream().noneMatch(s -> s.name().equals(name))) {
                throw new BackupException("The cluster has no stream " + Messages.of(name)
                        + (onlyAccounts.isEmpty() ? "" : " in " + Messages.all(onlyAccounts)) + ".");
            }
        }
        for (String name : onlyAccounts) {
            if (selected.stream().noneMatch(s -> s.account().equals(name))) {
                throw new BackupException("The cluster has no streams in an account " + Messages.of(name) + ".");
            }
        }
        for (Gap gap : snapshot.gaps()) {
            console.say("  not seen: " + Messages.plain(gap.subject()) + ": " + Messages.sentence(gap.reason()));
        }
        var lines = new ArrayList<Line>();
        var possible = new ArrayList<StreamState>();
        for (StreamState s : selected) {
            String reason = whyNotPossible(s, accounts, snapshot);
            if (reason.isEmpty()) {
                possible.add(s);
            } else {
                lines.add(new Line(s.account(), s.name(), new Outcome.Failed(reason)));
            }
        }
        lines.addAll(backUpInParallel(possible, accounts, snapshot));
        return new BackupView(lines);
    }

    private static String whyNotPossible(StreamState stream, LiveAccounts accounts, ClusterSnapshot snapshot) {
        if (!accounts.reaches(stream.account())) {
            return accounts.missing(stream.account());
        }
        if (stream.now().leader() == null) {
            return "it has no leader";
        }
        return stream.config().storage().equals("memory")
                        && !ServerFact.ARCHIVES_BY_MESSAGE.isTrueFor(leaderVersion(stream, snapshot))
                ? "it is kept in memory, and nats-server before 2.15 cannot back up such streams"
                : "";
    }

    private static ServerVersion leaderVersion(StreamState stream, ClusterSnapshot snapshot) {
        return Optional.ofNullable(stream.now().leader())
                .flatMap(snapshot::server)
                .map(ServerState::version)
                .orElse(ServerFact.SUPPORTED.since());
    }

    private List<Line> backUpInParallel(List<StreamState> streams, LiveAccounts accounts, ClusterSnapshot snapshot)
            throws QueryFault, BackupException {
        long bytes = streams.stream().mapToLong(StreamState::bytes).sum();
        String activity = "backing up " + Messages.count(streams.size(), "stream");
        try (var directory = BackupDirectory.open(outputDirectory)) {
            var progress = new TransferProgress(console, activity, bytes);
            var backups = new StreamBackups(
                    directory,
                    accounts,
                    console.clock()::now,
                    new StreamBackups.Settings(chunkBytes, windowBytes, CHUNK_TIMEOUT));
            var tasks = new ArrayList<Callable<Line>>();
            for (StreamState s : streams) {
                var target = new Target(
                        s.account(), s.name(), snapshot.cluster(), leaderVersion(s, snapshot), s.consumers());
                tasks.add(() -> new Line(s.account(), s.name(), backups.take(target, progress::addBytes)));
            }
            return Threads.together("backup", parallel, tasks, Exception.class, InterruptedException::new);
        } catch (QueryFault | BackupException | RuntimeException e) {
            throw e;
        } catch (InterruptedException e) {
            throw new BackupException("Interrupted. Run the same command again to continue.");
        } catch (Exception e) {
            throw new IllegalStateException("a backup ended in an unknown way", e);
        }
    }
}
