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
import io.stretchc.cluster.snapshot.DisplayedGaps;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import io.stretchc.render.backup.BackupView;
import io.stretchc.render.backup.BackupView.StreamResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * One run of {@code backup}: backs up the streams of a snapshot, several at a time.
 *
 * @param parallel the number of streams that are transferred at the same time
 * @param windowBytes how many unacknowledged bytes a server may send for one stream
 */
public record BackupRun(Console console, String outputDirectory, int parallel, int chunkBytes, int windowBytes) {
    private static final Duration CHUNK_TIMEOUT = Duration.ofSeconds(20);

    /** Backs up the streams with the given accounts and names. An empty list selects all. */
    public BackupView backUp(
            ClusterSnapshot snapshot, LiveAccounts accounts, List<String> onlyAccounts, List<String> onlyStreams)
            throws QueryFault, BackupException {
        List<StreamState> selected = select(snapshot, onlyAccounts, onlyStreams);
        List<Gap> gaps =
                snapshot.gaps().stream().filter(gap -> !gap.isRedaction()).toList();
        DisplayedGaps.describe(snapshot, gaps).forEach(gap -> console.say("Warning: could not check " + gap));
        var lines = new ArrayList<StreamResult>();
        var possible = new ArrayList<StreamState>();
        for (StreamState stream : selected) {
            Optional<String> obstacle = findObstacle(stream, accounts, snapshot);
            if (obstacle.isPresent()) {
                lines.add(new StreamResult(stream.account(), stream.name(), new Outcome.Failed(obstacle.get())));
            } else {
                possible.add(stream);
            }
        }
        lines.addAll(backUpInParallel(possible, accounts, snapshot));
        return new BackupView(lines);
    }

    /** Selects the streams, and fails if a given name matches none. */
    private static List<StreamState> select(
            ClusterSnapshot snapshot, List<String> onlyAccounts, List<String> onlyStreams) throws BackupException {
        List<StreamState> selected = snapshot.streams().stream()
                .filter(stream -> onlyAccounts.isEmpty() || onlyAccounts.contains(stream.account()))
                .filter(stream -> onlyStreams.isEmpty() || onlyStreams.contains(stream.name()))
                .toList();
        for (String name : onlyStreams) {
            if (selected.stream().noneMatch(stream -> stream.name().equals(name))) {
                throw new BackupException("stream " + Messages.quote(name) + " not found"
                        + (onlyAccounts.isEmpty() ? "" : " in account " + Messages.quoteAll(onlyAccounts)));
            }
        }
        for (String name : onlyAccounts) {
            if (selected.stream().noneMatch(stream -> stream.account().equals(name))) {
                throw new BackupException("no streams found in account " + Messages.quote(name));
            }
        }
        return selected;
    }

    private static Optional<String> findObstacle(StreamState stream, LiveAccounts accounts, ClusterSnapshot snapshot) {
        if (!accounts.hasCredentials(stream.account())) {
            return Optional.of(accounts.describeMissingCredentials(stream.account()));
        }
        if (stream.live().leader() == null) {
            return Optional.of("the stream has no leader");
        }
        if (stream.config().isMemoryStorage()
                && !ServerFact.ARCHIVES_BY_MESSAGE.isTrueFor(leaderVersion(stream, snapshot))) {
            return Optional.of("nats-server before 2.15 cannot back up streams with memory storage");
        }
        return findIncompleteLeader(stream, snapshot);
    }

    /** The leader writes the archive, which would replace an earlier backup that has the missing messages. */
    static Optional<String> findIncompleteLeader(StreamState stream, ClusterSnapshot snapshot) {
        Optional<ReplicaDamage> damage = ReplicaDamage.find(snapshot, stream)
                .or(() -> ReplicaDamage.ofLeaderBehind(stream))
                .filter(ReplicaDamage::hasDoubtfulLeader);
        if (damage.isPresent()) {
            ServerName leader = stream.live().leader();
            return Optional.of(Messages.format(
                    "its leader `%s` %s (%s); `stretchc status` shows the repair",
                    leader,
                    damage.get().lackingServers().contains(leader)
                            ? "lacks messages that another replica has"
                            : "differs from another replica",
                    stream.describeReplicas()));
        }
        if (stream.live().comparison() == null
                && ReplicaReadings.of(snapshot, stream).mayLeaderBeIncomplete()) {
            return Optional.of("its replicas could not be compared, so its leader may lack messages ("
                    + stream.describeReplicas() + ")");
        }
        return Optional.empty();
    }

    /**
     * Returns the version of the stream's leader, which writes the archive; the oldest supported one if it is unknown.
     */
    private static ServerVersion leaderVersion(StreamState stream, ClusterSnapshot snapshot) {
        return Optional.ofNullable(stream.live().leader())
                .flatMap(snapshot::server)
                .map(ServerState::version)
                .orElse(ServerFact.SUPPORTED.since());
    }

    private List<StreamResult> backUpInParallel(
            List<StreamState> streams, LiveAccounts accounts, ClusterSnapshot snapshot)
            throws QueryFault, BackupException {
        long totalBytes = streams.stream().mapToLong(StreamState::bytes).sum();
        try (var directory = BackupDirectory.open(outputDirectory)) {
            var progress = new TransferProgress(
                    console, "Backing up " + Messages.formatCount(streams.size(), "stream"), totalBytes);
            var settings = new StreamBackups.Settings(chunkBytes, windowBytes, CHUNK_TIMEOUT);
            var backups = new StreamBackups(directory, accounts, console.clock()::now, settings);
            var tasks = new ArrayList<Callable<StreamResult>>();
            for (StreamState stream : streams) {
                var target = new Target(
                        stream.account(),
                        stream.name(),
                        snapshot.cluster(),
                        leaderVersion(stream, snapshot),
                        stream.consumers());
                tasks.add(() ->
                        new StreamResult(stream.account(), stream.name(), backups.backUp(target, progress::addBytes)));
            }
            return Threads.runAll("backup", parallel, tasks, Exception.class, InterruptedException::new);
        } catch (QueryFault | BackupException | RuntimeException e) {
            throw e;
        } catch (InterruptedException e) {
            throw new BackupException("the backup was interrupted\n\nRun the same command again to resume it.");
        } catch (Exception e) {
            throw new IllegalStateException("a backup ended in an unknown way", e);
        }
    }
}
