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
public record BackupRun(Console console, String out, int parallel, int chunk, int window) {
    private static final Duration QUIET = Duration.ofSeconds(20);

    /** Selects the streams to back up; empty lists select all. */
    public BackupView take(
            ClusterSnapshot seen, LiveAccounts accounts, List<String> onlyAccounts, List<String> onlyStreams)
            throws QueryFault, BackupException {
        List<StreamState> wanted = seen.streams().stream()
                .filter(s -> onlyAccounts.isEmpty() || onlyAccounts.contains(s.account()))
                .filter(s -> onlyStreams.isEmpty() || onlyStreams.contains(s.name()))
                .toList();
        for (String name : onlyStreams) {
            if (wanted.stream().noneMatch(s -> s.name().equals(name))) {
                throw new BackupException("The cluster has no stream " + Messages.of(name)
                        + (onlyAccounts.isEmpty() ? "" : " in " + Messages.all(onlyAccounts)) + ".");
            }
        }
        for (String name : onlyAccounts) {
            if (wanted.stream().noneMatch(s -> s.account().equals(name))) {
                throw new BackupException("The cluster has no streams in an account " + Messages.of(name) + ".");
            }
        }
        for (Gap gap : seen.gaps()) {
            console.say("  not seen: " + Messages.plain(gap.subject()) + ": " + Messages.sentence(gap.reason()));
        }
        var lines = new ArrayList<Line>();
        var able = new ArrayList<StreamState>();
        for (StreamState s : wanted) {
            String why = why(s, accounts, seen);
            if (why.isEmpty()) {
                able.add(s);
            } else {
                lines.add(new Line(s.account(), s.name(), new Outcome.Failed(why)));
            }
        }
        lines.addAll(take(able, accounts, seen));
        return new BackupView(lines);
    }

    private static String why(StreamState s, LiveAccounts accounts, ClusterSnapshot seen) {
        if (!accounts.reaches(s.account())) {
            return accounts.missing(s.account());
        }
        if (s.now().leader() == null) {
            return "it has no leader";
        }
        return s.config().storage().equals("memory") && !ServerFact.ARCHIVES_BY_MESSAGE.isTrueFor(version(s, seen))
                ? "it is kept in memory, and nats-server before 2.15 cannot back up such streams"
                : "";
    }

    private static ServerVersion version(StreamState s, ClusterSnapshot seen) {
        return Optional.ofNullable(s.now().leader())
                .flatMap(seen::server)
                .map(ServerState::version)
                .orElse(ServerFact.SUPPORTED.since());
    }

    private List<Line> take(List<StreamState> streams, LiveAccounts accounts, ClusterSnapshot seen)
            throws QueryFault, BackupException {
        long bytes = streams.stream().mapToLong(StreamState::bytes).sum();
        String what = "backing up " + Messages.count(streams.size(), "stream");
        try (var directory = BackupDirectory.open(out)) {
            var progress = new TransferProgress(console, what, bytes);
            var backups = new StreamBackups(
                    directory, accounts, console.clock()::now, new StreamBackups.Settings(chunk, window, QUIET));
            var tasks = new ArrayList<Callable<Line>>();
            for (StreamState s : streams) {
                var target = new Target(s.account(), s.name(), seen.cluster(), version(s, seen), s.consumers());
                tasks.add(() -> new Line(s.account(), s.name(), backups.take(target, progress::more)));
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
