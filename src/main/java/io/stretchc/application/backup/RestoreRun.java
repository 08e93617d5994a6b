package io.stretchc.application.backup;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.backups.codec.BackupFile;
import io.stretchc.backups.codec.ReplicaStores;
import io.stretchc.backups.codec.StreamInspector;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.store.Accounts;
import io.stretchc.backups.store.BackupException;
import io.stretchc.backups.store.BackupSearch;
import io.stretchc.backups.store.ConsumerRestore;
import io.stretchc.backups.store.RestoreConflicts;
import io.stretchc.backups.store.StoredBackup;
import io.stretchc.backups.store.TransferException;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StreamSource;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import io.stretchc.render.ByteSizes;
import io.stretchc.render.backup.BackupView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One run of {@code restore-stream}: verifies all backups, checks the cluster, and then restores the streams one by
 * one.
 *
 * @param directory the directory of one backup, or a directory with several below it
 * @param account restores only the backups of this account; for a backup without a manifest, the target account
 * @param toAccount the account to restore into; null for that of each backup
 * @param streams restores only the streams with these names; empty for all
 * @param tags the placement tags to use; empty for those in the backup
 * @param cluster the cluster to place the streams in; null for the one in the backup
 * @param replicas 1 to 5, or 0 for the number in the backup
 * @param checkOnly whether to verify the backups without restoring them
 */
public record RestoreRun(
        Console console,
        String directory,
        @Nullable String account,
        @Nullable String toAccount,
        List<String> streams,
        List<String> tags,
        @Nullable String cluster,
        int replicas,
        boolean checkOnly,
        Connection connection,
        @Nullable ResolvedTopology topology) {
    private static final Duration REPLICATION_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration CONSUMER_TIMEOUT = Duration.ofSeconds(30);
    private static final long SLOWEST_BYTES_PER_SECOND = 5_000_000;
    private static final Duration CONSUMER_RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final String INVALID_STREAM_NAME = ".*[.*>\\s/\\\\\\p{Cntrl}].*";

    /** A verified backup, and the account into which it is restored. */
    private record PendingRestore(String account, StoredBackup.Verified backup) {
        boolean isOfSameAccount() {
            return backup.manifest()
                    .filter(manifest -> manifest.account().equals(account))
                    .isPresent();
        }

        String stream() {
            return backup.file().stream();
        }

        String displayName() {
            return account.isEmpty()
                    ? Messages.sanitize(stream())
                    : Messages.sanitize(account) + "/" + Messages.sanitize(stream());
        }

        StreamId streamId() {
            return new StreamId(account, stream());
        }
        /** Counts the consumers in the archive, and those that are recreated from the manifest. */
        int consumerCount() {
            return backup.contents().consumers().size()
                    + new ConsumerRestore(backup).consumers().size();
        }
    }

    public ExitCode run() throws QueryFault, CredentialsException, BackupException {
        List<BackupSearch.Candidate> candidates = selectBackups();
        checkOneSourceAccount(candidates);
        ClusterConnectionSettings credentials = checkOnly ? null : connection.findCredentials(console, topology);
        var restores = new ArrayList<PendingRestore>();
        boolean anyDamaged = false;
        for (BackupSearch.Candidate candidate : candidates) {
            try {
                restores.add(verifyBackup(candidate, credentials));
            } catch (BackupException e) {
                anyDamaged = true;
                console.printError(e.getMessage());
            }
        }
        if (anyDamaged) {
            printCheckResults(restores);
            return ExitCode.INVALID;
        }
        checkNoDuplicates(restores);
        if (credentials == null) {
            printCheckResults(restores);
            return ExitCode.OK;
        }
        try (var accounts = new LiveAccounts(credentials);
                var system = JnatsQuery.connect(credentials.system())) {
            ServerVersion version = oldestServerVersion(system);
            checkRestorable(restores, accounts, version);
            warnOfRepeatedSourcing(restores, accounts, version);
            warnOfLeftOrigins(restores);
            for (PendingRestore pending : restores) {
                restore(pending, accounts, new ReplicaStores(system));
                warnOfPlacement(pending);
            }
            return ExitCode.OK;
        }
    }

    private PendingRestore verifyBackup(
            BackupSearch.Candidate candidate, @Nullable ClusterConnectionSettings credentials) throws BackupException {
        if (!candidate.problem().isEmpty()) {
            throw new BackupException(candidate.problem());
        }
        StoredBackup.Verified verified = candidate.backup().verify();
        String name = verified.file().stream();
        if (name.isEmpty() || name.matches(INVALID_STREAM_NAME)) {
            throw new BackupException(Messages.format(
                    "the backup in `%s` has an invalid stream name: `%s`",
                    candidate.backup().directory(), name));
        }
        return new PendingRestore(checkOnly ? candidate.account() : targetAccount(candidate, credentials), verified);
    }

    /** Lists the verified backups, if that is all that was asked for. */
    private void printCheckResults(List<PendingRestore> restores) {
        if (checkOnly) {
            restores.forEach(pending -> console.println(describeVerified(pending)));
        }
    }

    private List<BackupSearch.Candidate> selectBackups() throws BackupException {
        List<BackupSearch.Candidate> all = BackupSearch.findBelow(directory);
        List<BackupSearch.Candidate> selected =
                all.stream().filter(this::isSelected).toList();
        if (selected.isEmpty()) {
            throw new BackupException(
                    all.isEmpty()
                            ? Messages.format("no backups found in `%s`", directory)
                            : Messages.format("no backup in `%s` matches `--account` and `--stream`", directory));
        }
        return selected;
    }

    /** One tenant's messages must not reach another's account only because they are in the same directory. */
    private void checkOneSourceAccount(List<BackupSearch.Candidate> candidates) throws BackupException {
        List<String> sources = candidates.stream()
                .map(BackupSearch.Candidate::account)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        if (toAccount != null && sources.size() > 1) {
            throw new BackupException(Messages.format("""
                    cannot restore several accounts into `%s`: `%s` has backups of %s

                    Select one with `--account`, or pass its directory.""", toAccount, directory, sources));
        }
    }

    /**
     * An unreadable backup is selected so that it is reported. Without a manifest, any account may be the right one.
     */
    private boolean isSelected(BackupSearch.Candidate candidate) {
        boolean streamMatches =
                streams.isEmpty() || !candidate.problem().isEmpty() || streams.contains(candidate.stream());
        boolean accountKnown = candidate.hasManifest() && !candidate.account().isEmpty();
        return streamMatches
                && (account == null || !accountKnown || candidate.account().equals(account));
    }

    /**
     * Returns the account of {@code --to-account} or {@code --account}, or else that of the manifest, or else that of
     * the parent directory if there are credentials for it, or else the only account with credentials.
     */
    private String targetAccount(BackupSearch.Candidate candidate, @Nullable ClusterConnectionSettings credentials)
            throws BackupException {
        if (toAccount != null) {
            return toAccount;
        }
        if (account != null) {
            return account;
        }
        SortedSet<String> known = credentials == null
                ? new TreeSet<>()
                : new TreeSet<>(credentials.accounts().keySet());
        if (!candidate.account().isEmpty() && (candidate.hasManifest() || known.contains(candidate.account()))) {
            return candidate.account();
        }
        if (known.size() == 1) {
            return known.first();
        }
        throw new BackupException(Messages.format("""
                the backup in `%s` does not record its account

                Pass the account with `--account`.""", candidate.backup().directory()));
    }

    private static void checkNoDuplicates(List<PendingRestore> restores) throws BackupException {
        var byStream = new HashMap<StreamId, PendingRestore>();
        for (PendingRestore pending : restores) {
            PendingRestore other = byStream.put(pending.streamId(), pending);
            if (other != null) {
                throw new BackupException(Messages.format(
                        """
                        found two backups of stream `%s`

                        They are in `%s` and `%s`. Pass one of these directories.""",
                        pending.streamId(),
                        other.backup().directory(),
                        pending.backup().directory()));
            }
        }
    }

    /** Reports all reasons against the restore, before anything is changed. */
    private void checkRestorable(List<PendingRestore> restores, Accounts accounts, @Nullable ServerVersion version)
            throws QueryFault {
        var refusals = new ArrayList<String>();
        for (String name :
                restores.stream().map(PendingRestore::account).distinct().toList()) {
            List<PendingRestore> inAccount = restores.stream()
                    .filter(pending -> pending.account().equals(name))
                    .toList();
            RestoreConflicts conflicts =
                    RestoreConflicts.inAccount(name, new StreamInspector(accounts.query(name)), filesOf(inAccount));
            for (PendingRestore pending : inAccount) {
                refusals.addAll(
                        conflicts.findForNameAndSubjects(pending.backup().file()));
                if (changesAccount(pending)) {
                    refusals.addAll(conflicts.findForOrigins(pending.backup().file()));
                }
            }
        }
        for (PendingRestore pending : restores) {
            Optional.ofNullable(version)
                    .flatMap(v -> pending.backup().findRestoreObstacle(v))
                    .ifPresent(refusals::add);
        }

        if (!refusals.isEmpty()) {
            throw new CommandExitException(
                    ExitCode.REFUSED, "cannot restore; no changes were made\n\n" + String.join("\n", refusals));
        }
    }

    private boolean changesAccount(PendingRestore pending) {
        return toAccount != null && !pending.isOfSameAccount();
    }

    private static List<BackupFile> filesOf(List<PendingRestore> restores) {
        return restores.stream().map(pending -> pending.backup().file()).toList();
    }

    private void warnOfPlacement(PendingRestore pending) {
        if (topology != null) {
            RestoredPlacement.of(pending.streamId(), pending.backup().file().restoredConfig(tags, cluster, replicas))
                    .warnIfDeclaredOtherwise(topology.source())
                    .ifPresent(console::say);
        }
    }

    /** A mirror or a source finds its origin by name in its own account, or through the imports of that account. */
    private void warnOfLeftOrigins(List<PendingRestore> restores) {
        List<String> restored = restores.stream().map(PendingRestore::stream).toList();
        for (PendingRestore pending : restores) {
            List<String> left = pending.backup().file().origins().stream()
                    .filter(origin -> origin.isExternal() || !restored.contains(origin.name()))
                    .map(StreamSource::name)
                    .distinct()
                    .toList();
            if (changesAccount(pending) && !left.isEmpty()) {
                console.say(Messages.format("""
                        Warning: stream `%s` copies from %s, and receives no new messages until its account has or imports
                        [that stream|those streams].""", pending.streamId(), left));
            }
        }
    }

    /**
     * On some versions, a stream remembers which incarnation of its source a message came from. A restored source is a
     * new incarnation, so all its messages are sourced again, whichever tool restores it.
     */
    private void warnOfRepeatedSourcing(
            List<PendingRestore> restores, Accounts accounts, @Nullable ServerVersion version) throws QueryFault {
        if (version == null || !ServerFact.RESTORED_SOURCES_TAKEN_AGAIN.isTrueFor(version)) {
            return;
        }
        for (String accountName :
                restores.stream().map(PendingRestore::account).distinct().toList()) {
            List<PendingRestore> inAccount = restores.stream()
                    .filter(pending -> pending.account().equals(accountName))
                    .toList();
            var allStreams = new ArrayList<>(new StreamInspector(accounts.query(accountName)).listStreamSources());
            for (PendingRestore pending : inAccount) {
                allStreams.add(new StreamInspector.StreamSources(
                        pending.stream(), pending.backup().file().sources()));
            }
            for (PendingRestore pending : inAccount) {
                for (StreamInspector.StreamSources sourcing : allStreams) {
                    if (sourcing.sources().contains(pending.stream())) {
                        console.say(Messages.format(
                                """
                                Warning: stream `%s` will receive duplicates. It sources from `%s`, and nats-server %s
                                sources all restored messages again.""", new StreamId(accountName, sourcing.stream()), pending.streamId(), version));
                    }
                }
            }
        }
    }

    private static @Nullable ServerVersion oldestServerVersion(JnatsQuery system) {
        return system.doorkeepers().stream()
                .flatMap(d -> ServerVersion.parse(d.version()).stream())
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    private void restore(PendingRestore pending, Accounts accounts, ReplicaStores stores) throws QueryFault {
        String streamTitle = "stream " + Messages.quote(pending.streamId());
        try {
            long size = Files.size(pending.backup().archive());
            var progress = new TransferProgress(console, "Restoring " + pending.displayName(), size);
            pending.backup().restore(accounts.transfer(pending.account()), tags, cluster, replicas, progress::addBytes);
        } catch (TransferException e) {
            boolean exists = e.hasError(ErrorCode.RESTORE_NAME_IN_USE);
            String remedy = e.hasError(ErrorCode.NO_SUITABLE_PEERS)
                    ? "\n\nSelect other servers with `--tag` or `--cluster`, or lower `--replicas`."
                    : "";
            throw new CommandExitException(
                    exists ? ExitCode.REFUSED : ExitCode.STOPPED,
                    "cannot restore " + streamTitle + ": " + e.getMessage() + remedy);
        } catch (IOException e) {
            throw new CommandExitException(
                    ExitCode.STOPPED, "cannot restore " + streamTitle + ": its backup is no longer readable");
        }
        StreamInspector.Info info = awaitReplicated(
                        pending, new StreamInspector(accounts.query(pending.account())), stores)
                .orElseThrow(
                        () -> new CommandExitException(
                                ExitCode.STOPPED,
                                streamTitle
                                        + " was restored, but is not fully replicated yet\n\nCheck it with `stretchc status`."));
        var missingConsumers = new ConsumerRestore(pending.backup());
        recreateConsumers(missingConsumers, accounts.query(pending.account()), streamTitle);
        missingConsumers.remarks().forEach(remark -> console.say(pending.displayName() + ": " + remark));
        if (!missingConsumers.unrecoverable().isEmpty()) {
            throw new CommandExitException(
                    ExitCode.STOPPED, streamTitle + " was restored without some of its consumers");
        }
        if (missingConsumers.isNeeded()) {
            awaitConsumerLeaders(pending, new StreamInspector(accounts.query(pending.account())), streamTitle);
        }
        int consumers = pending.consumerCount();
        console.println(pending.displayName() + ": restored, "
                + Messages.formatCount(info.state().messages(), "message")
                + ", last sequence " + info.state().lastSequence() + ", " + Messages.formatCount(consumers, "consumer")
                + ", "
                + Messages.formatCount(info.replicas(), "replica")
                + (info.leader().isEmpty() ? "" : ", leader " + Messages.sanitize(info.leader())));
    }

    private void awaitConsumerLeaders(PendingRestore pending, StreamInspector inspector, String stream)
            throws QueryFault {
        long deadline = console.clock().nanos() + REPLICATION_TIMEOUT.toNanos();
        while (inspector
                .inspect(pending.stream())
                .filter(inspection -> inspection.unreachable().isEmpty())
                .isEmpty()) {
            if (console.clock().nanos() >= deadline) {
                throw new CommandExitException(
                        ExitCode.STOPPED,
                        stream + " was restored, but not all its consumers have a leader yet\n\n"
                                + "Check it with `stretchc status`.");
            }
            console.pause(POLL_INTERVAL);
        }
    }

    /** Creates the consumers that the restored stream lacks. Right after a restore, the first attempts may fail. */
    private void recreateConsumers(ConsumerRestore missingConsumers, ClusterQuery account, String stream)
            throws QueryFault {
        if (!missingConsumers.isNeeded()) {
            return;
        }
        long deadline = console.clock().nanos() + CONSUMER_TIMEOUT.toNanos();
        Optional<String> failure = missingConsumers.createMissing(account);
        while (failure.isPresent() && console.clock().nanos() < deadline) {
            console.pause(CONSUMER_RETRY_INTERVAL);
            failure = missingConsumers.createMissing(account);
        }
        if (failure.isPresent()) {
            Path manifest = missingConsumers.backup().directory().resolve(StoredBackup.MANIFEST);
            throw new CommandExitException(
                    ExitCode.STOPPED,
                    Messages.format("""
                            %s was restored without some of its consumers

                            Cause: %s.

                            Create them with `nats consumer add`. Their settings and positions are in %s.""", stream, failure.get(), Messages.escapeControls(manifest.toString())));
        }
    }

    /**
     * Waits until a restored stream has a leader, all its replicas and its messages; empty on a timeout.
     */
    private Optional<StreamInspector.Info> awaitReplicated(
            PendingRestore pending, StreamInspector inspector, ReplicaStores stores) throws QueryFault {
        BackupManifest.State savedState = pending.backup().file().counts();
        long deadline = console.clock().nanos()
                + REPLICATION_TIMEOUT
                        .plusSeconds(savedState.bytes() / SLOWEST_BYTES_PER_SECOND)
                        .toNanos();
        while (console.clock().nanos() < deadline) {
            Optional<StreamInspector.Info> info = inspector.info(pending.stream());
            if (info.isPresent()
                    && info.get().isFullyReplicated()
                    && info.get().state().lastSequence() >= savedState.lastSequence()
                    && hasAllMessagesOnEachReplica(pending, info.get().replicas(), stores)) {
                return info;
            }
            console.pause(POLL_INTERVAL);
        }
        return Optional.empty();
    }

    /**
     * A replica that does not report counts as incomplete. If these credentials may not ask any server, the check is
     * skipped with a note.
     */
    private boolean hasAllMessagesOnEachReplica(PendingRestore pending, int replicas, ReplicaStores stores)
            throws QueryFault {
        BackupManifest.State savedState = pending.backup().file().counts();
        if (savedState.messages() == 0 || replicas == 1) {
            return true;
        }
        List<Long> lastSequences = stores.lastSequences(pending.account(), pending.stream());
        if (lastSequences.isEmpty()) {
            console.say(Messages.format("""
                    Warning: cannot check that every replica of `%s` has all messages. This check needs credentials
                    for the system account.""", pending.streamId()));
            return true;
        }
        long completeReplicas = lastSequences.stream()
                .filter(last -> last >= savedState.lastSequence())
                .count();
        return completeReplicas >= replicas;
    }

    private static String describeVerified(PendingRestore pending) {
        BackupManifest.State savedState = pending.backup().file().counts();
        return pending.displayName() + ": verified, "
                + Messages.formatCount(savedState.messages(), "message") + ", last sequence "
                + savedState.lastSequence()
                + ", "
                + Messages.formatCount(pending.consumerCount(), "consumer")
                + ", "
                + ByteSizes.format(savedState.bytes())
                + pending.backup()
                        .manifest()
                        .map(BackupView::describeMissingConsumers)
                        .orElse("");
    }
}
