package io.stretchc.application.backup;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.backups.codec.ReplicaStores;
import io.stretchc.backups.codec.StreamLook;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.store.Accounts;
import io.stretchc.backups.store.BackupException;
import io.stretchc.backups.store.BackupSearch;
import io.stretchc.backups.store.ConsumerRestore;
import io.stretchc.backups.store.StoredBackup;
import io.stretchc.backups.store.TransferException;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.nats.Logins;
import io.stretchc.release.ServerFact;
import io.stretchc.render.BackupView;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One run of {@code restore-stream}: it checks all backups, then looks at the cluster, then restores one stream after the other.
 *
 * @param directory the directory of one backup, or of several below it
 * @param account restores only backups of this account; for a backup that names no account, the target account
 * @param streams restores only streams with these names; empty for all
 * @param tags tags of the placement, instead of those in the backup
 * @param replicas 1 to 5, or 0 for the number in the backup
 * @param check whether to read the backups only
 */
public record RestoreRun(
        Console console,
        String directory,
        @Nullable String account,
        List<String> streams,
        List<String> tags,
        int replicas,
        boolean check,
        Connection connection,
        @Nullable ResolvedTopology topology) {
    private static final Duration SETTLING = Duration.ofMinutes(3);
    private static final Duration CONSUMER_TIMEOUT = Duration.ofSeconds(30);
    private static final long SLOWEST_BYTES_PER_SECOND = 5_000_000;
    private static final String ODD = ".*[.*>\\s/\\\\\\p{Cntrl}].*";

    /** A complete backup and the account that it goes to. */
    private record Wanted(String account, StoredBackup.Whole backup) {
        String stream() {
            return backup.file().stream();
        }
    }

    public ExitCode run() throws QueryFault, CredentialsException, BackupException {
        List<BackupSearch.Found> found = found();
        Logins logins = check ? null : connection.logins(console, topology);
        var wanted = new ArrayList<Wanted>();
        boolean damaged = false;
        for (BackupSearch.Found f : found) {
            try {
                wanted.add(wanted(f, logins));
            } catch (BackupException e) {
                damaged = true;
                console.say("stretchc: " + e.getMessage());
            }
        }
        if (damaged) {
            say(wanted);
            return ExitCode.INVALID;
        }
        twice(wanted);
        if (check || logins == null) {
            say(wanted);
            return ExitCode.OK;
        }
        try (var accounts = new LiveAccounts(logins);
                var system = JnatsQuery.connect(logins.system())) {
            ServerVersion version = version(system);
            refuse(wanted, accounts, version);
            takenTwice(wanted, accounts, version);
            for (Wanted w : wanted) {
                restore(w, accounts, new ReplicaStores(system));
            }
            return ExitCode.OK;
        }
    }

    /** Reads one backup to its end. */
    private Wanted wanted(BackupSearch.Found f, @Nullable Logins logins) throws BackupException {
        if (!f.fault().isEmpty()) {
            throw new BackupException(f.fault());
        }
        StoredBackup.Whole whole = f.backup().check();
        String name = whole.file().stream();
        if (name.isEmpty() || name.matches(ODD)) {
            throw new BackupException(Messages.text("""
                    The backup in `%s` is of a stream `%s`, and nats-server accepts no stream of that
                    name.""", f.backup().directory(), name));
        }
        return new Wanted(check ? f.account() : account(f, logins), whole);
    }

    /** Prints the complete backups when nothing is to be restored. */
    private void say(List<Wanted> wanted) {
        if (check) {
            wanted.forEach(w -> console.println(whole(w)));
        }
    }

    private List<BackupSearch.Found> found() throws BackupException {
        List<BackupSearch.Found> all = BackupSearch.below(directory);
        List<BackupSearch.Found> chosen = all.stream()
                .filter(f -> streams.isEmpty() || !f.fault().isEmpty() || streams.contains(f.stream()))
                .filter(f ->
                        account == null || f.account().isEmpty() || f.account().equals(account) || !f.told())
                .toList();
        if (chosen.isEmpty()) {
            throw new BackupException("There is no matching backup below " + Messages.of(directory)
                    + (all.isEmpty() ? "" : ", but there are other backups") + ".");
        }
        return chosen;
    }

    /** The account in the manifest, the one that was named, that of the directory around it, or the only one there is. */
    private String account(BackupSearch.Found f, @Nullable Logins logins) throws BackupException {
        if (account != null) {
            return account;
        }
        SortedSet<String> known = logins == null
                ? new TreeSet<>()
                : new TreeSet<>(logins.accounts().keySet());
        if (!f.account().isEmpty() && (f.told() || known.contains(f.account()))) {
            return f.account();
        }
        if (known.size() == 1) {
            return known.first();
        }
        throw new BackupException(Messages.text("""
                The backup in `%s` does not say which account it belongs to; name the account with
                `--account`.""", f.backup().directory()));
    }

    private static void twice(List<Wanted> wanted) throws BackupException {
        var seen = new HashMap<List<String>, Wanted>();
        for (Wanted w : wanted) {
            Wanted other = seen.put(List.of(w.account(), w.stream()), w);
            if (other != null) {
                throw new BackupException(Messages.text(
                        """
                        There are two backups of the stream `%s`, in `%s` and `%s`. Name the directory of one of
                        them.""", w.stream(), other.backup().directory(), w.backup().directory()));
            }
        }
    }

    /** Collects the reasons against restoring, before anything is changed. */
    private void refuse(List<Wanted> wanted, Accounts accounts, @Nullable ServerVersion version) throws QueryFault {
        var sentences = new ArrayList<String>();
        var asked = new HashSet<String>();
        var there = new HashSet<List<String>>();
        for (Wanted w : wanted) {
            if (asked.add(w.account())) {
                new StreamLook(accounts.query(w.account())).names().forEach(n -> there.add(List.of(w.account(), n)));
            }
            if (there.contains(List.of(w.account(), w.stream()))) {
                sentences.add(Messages.text("""
                        The stream `%s` of `%s` exists already. Delete it first if you want to replace
                        it.""", w.stream(), w.account()));
            }
            Optional.ofNullable(version).flatMap(v -> w.backup().refusal(v)).ifPresent(sentences::add);
        }
        sentences.forEach(s -> console.say("refused: " + s));
        if (!sentences.isEmpty()) {
            throw new CommandExitException(ExitCode.REFUSED, null);
        }
    }

    /**
     * Where a stream remembers which incarnation of its source a message came from, a restored source is a new incarnation,
     * so all of its messages are taken once more, whatever tool restores it.
     */
    private void takenTwice(List<Wanted> wanted, Accounts accounts, @Nullable ServerVersion version) throws QueryFault {
        if (version == null || !ServerFact.RESTORED_SOURCES_TAKEN_AGAIN.isTrueFor(version)) {
            return;
        }
        for (String account : wanted.stream().map(Wanted::account).distinct().toList()) {
            var takers = new ArrayList<>(new StreamLook(accounts.query(account)).takers());
            List<Wanted> here =
                    wanted.stream().filter(w -> w.account().equals(account)).toList();
            here.forEach(w -> takers.add(
                    new StreamLook.Taker(w.stream(), w.backup().file().sources())));
            here.forEach(w -> takers.stream()
                    .filter(t -> t.sources().contains(w.stream()))
                    .forEach(t -> console.say(Messages.text("""
                            note: the stream `%s` has `%s` as its source, and on nats-server %s it takes every restored
                            message of it once more.""", t.stream(), w.stream(), version))));
        }
    }

    private static @Nullable ServerVersion version(JnatsQuery system) {
        return system.doorkeepers().stream()
                .flatMap(d -> ServerVersion.parse(d.version()).stream())
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    private void restore(Wanted w, Accounts accounts, ReplicaStores stores) throws QueryFault {
        String name = "the stream " + Messages.of(w.stream()) + " of " + Messages.of(w.account());
        try {
            long size = java.nio.file.Files.size(w.backup().archive());
            var progress = new TransferProgress(console, "restoring " + Messages.plain(w.stream()), size);
            w.backup().restore(accounts.transfer(w.account()), tags, replicas, progress::more);
        } catch (TransferException e) {
            String why = String.valueOf(e.getMessage());
            boolean exists = why.contains("/10130 ");
            console.say((exists ? "refused: " : "stretchc: ") + name + " was not restored: " + why + "."
                    + (why.contains("/10005 ") ? " Name other servers with `--tag`, or fewer `--replicas`." : ""));
            throw new CommandExitException(exists ? ExitCode.REFUSED : ExitCode.STOPPED, null);
        } catch (IOException e) {
            throw new CommandExitException(
                    ExitCode.STOPPED, name + " was not restored: its backup can no longer be read.");
        }
        StreamLook.Info i = settled(w, new StreamLook(accounts.query(w.account())), stores)
                .orElseThrow(
                        () -> new CommandExitException(
                                ExitCode.STOPPED,
                                name
                                        + " was restored, but does not have all its replicas yet. Check it with `stretchc status`."));
        var missing = new ConsumerRestore(w.backup());
        recreateConsumers(missing, accounts.query(w.account()), name);
        missing.remarks()
                .forEach(remark ->
                        console.say(Messages.plain(w.account()) + "/" + Messages.plain(w.stream()) + ": " + remark));
        int consumers =
                w.backup().contents().consumers().size() + missing.consumers().size();
        console.println(Messages.plain(w.account()) + " " + Messages.plain(w.stream()) + ": "
                + Messages.count(i.state().messages(), "message")
                + ", last sequence " + i.state().lastSequence() + ", " + Messages.count(consumers, "consumer") + ", "
                + Messages.count(i.replicas(), "replica")
                + (i.leader().isEmpty() ? "" : ", led by " + Messages.plain(i.leader())));
    }

    /** Creates the consumers that the archive lacks. Right after a restore, the first attempts may fail. */
    private void recreateConsumers(ConsumerRestore missing, ClusterQuery account, String stream) throws QueryFault {
        if (missing.consumers().isEmpty()) {
            return;
        }
        long deadline = console.clock().nanos() + CONSUMER_TIMEOUT.toNanos();
        Optional<String> failure = missing.create(account);
        while (failure.isPresent() && console.clock().nanos() < deadline) {
            console.pause(Duration.ofSeconds(1));
            failure = missing.create(account);
        }
        if (failure.isPresent()) {
            throw new CommandExitException(
                    ExitCode.STOPPED,
                    Messages.text(
                            """
                    %s was restored without some of its consumers: %s. Their settings and positions are in %s; create
                    them with `nats consumer add`.""",
                            stream,
                            failure.get(),
                            Messages.shown(missing.backup()
                                    .directory()
                                    .resolve(StoredBackup.MANIFEST)
                                    .toString())));
        }
    }

    /** Waits for the leader, the replicas, the messages that the backup counted, and the consumers. */
    private Optional<StreamLook.Info> settled(Wanted w, StreamLook look, ReplicaStores stores) throws QueryFault {
        BackupManifest.State counted = w.backup().file().counts();
        long consumers = w.backup().contents().consumers().size();
        long end = console.clock().nanos()
                + SETTLING.plusSeconds(counted.bytes() / SLOWEST_BYTES_PER_SECOND)
                        .toNanos();
        while (console.clock().nanos() < end) {
            Optional<StreamLook.Info> info = look.info(w.stream());
            if (info.isPresent()
                    && info.get().whole()
                    && info.get().consumers() >= consumers
                    && info.get().state().lastSequence() >= counted.lastSequence()
                    && (consumers == 0 || look.consumers(w.stream()) >= consumers)
                    && hasAllMessagesOnEachReplica(w, info.get().replicas(), stores)) {
                return info;
            }
            console.pause(Duration.ofMillis(200));
        }
        return Optional.empty();
    }

    /** A replica that does not report counts as incomplete. If none may be asked, the operator is told so. */
    private boolean hasAllMessagesOnEachReplica(Wanted w, int replicas, ReplicaStores stores) throws QueryFault {
        BackupManifest.State counted = w.backup().file().counts();
        if (counted.messages() == 0 || replicas == 1) {
            return true;
        }
        List<Long> lastSequences = stores.lastSequences(w.account(), w.stream());
        if (lastSequences.isEmpty()) {
            console.say(Messages.text("""
                    Not checked: whether each replica of `%s` has its messages yet. No server reported the stream to
                    this user; that needs the system account.""", w.account() + "/" + w.stream()));
            return true;
        }
        return lastSequences.stream()
                        .filter(last -> last >= counted.lastSequence())
                        .count()
                >= replicas;
    }

    private static String whole(Wanted w) {
        BackupManifest.State s = w.backup().file().counts();
        return (w.account().isEmpty() ? "" : Messages.plain(w.account()) + " ") + Messages.plain(w.stream())
                + ": complete, "
                + Messages.count(s.messages(), "message") + ", last sequence " + s.lastSequence() + ", "
                + Messages.count(
                        w.backup().contents().consumers().size()
                                + new ConsumerRestore(w.backup()).consumers().size(),
                        "consumer")
                + ", "
                + BackupView.size(s.bytes())
                + w.backup().manifest().map(BackupView::consumerCaveat).orElse("");
    }
}
