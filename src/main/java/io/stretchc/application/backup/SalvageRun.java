package io.stretchc.application.backup;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.backups.codec.StreamLook;
import io.stretchc.backups.manifest.BackupManifest.Outcome;
import io.stretchc.backups.store.BackupDirectory;
import io.stretchc.backups.store.BackupException;
import io.stretchc.backups.store.StreamBackups;
import io.stretchc.binary.BinaryException;
import io.stretchc.binary.BinaryFinder;
import io.stretchc.binary.ServerBinary;
import io.stretchc.binary.WantedVersion;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.JetStreamError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.Login;
import io.stretchc.nats.Logins;
import io.stretchc.platform.system.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One run of {@code salvage}: it makes a backup of a stream from the store of a lost server. A nats-server of its own creates
 * the same stream, gets copies of the message files, and reads them. The given store is not changed.
 *
 * @param copy the copied store
 * @param account the stream's account; null if it is the only one with such a stream
 * @param as another name for the stream; null for its own
 * @param after the last sequence that is not wanted; 0 for all messages
 * @param version the release of the cluster
 * @param out the directory of the backup
 */
public record SalvageRun(
        Console console,
        String copy,
        @Nullable String account,
        String stream,
        @Nullable String as,
        long after,
        ServerVersion version,
        String out) {
    private static final Duration ANSWER = Duration.ofSeconds(30);
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Duration STANDING = Duration.ofSeconds(20);
    private static final StreamBackups.Settings PIECES =
            new StreamBackups.Settings(128 << 10, 8 << 20, Duration.ofSeconds(20));

    public ExitCode run() throws QueryFault, BackupException {
        CopiedStream copied = CopiedStream.in(Path.of(copy), account, stream);
        ServerBinary binary = binary();
        try (var backups = BackupDirectory.open(out)) {
            Path work = Files.createTempDirectory(Path.of(out).toAbsolutePath(), ".salvage");
            try (var server = new LoneServer(work, binary, console)) {
                read(copied, server);
                return saved(copied, server.start(), backups);
            } finally {
                AtomicFile.delete(work);
            }
        } catch (IOException e) {
            throw new BackupException("The messages cannot be copied to " + Messages.of(out)
                    + "; it needs room for two copies of the stream.");
        }
    }

    private ServerBinary binary() throws BackupException {
        try {
            return new BinaryFinder(console.environment(), console.err()::println, console.clock()::now)
                    .fetch(WantedVersion.exactly(version));
        } catch (BinaryException e) {
            throw new BackupException(e.line());
        }
    }

    /** Lets the server create the stream, and gives it the messages while it does not run. */
    private static void read(CopiedStream copied, LoneServer server) throws QueryFault, BackupException, IOException {
        try (var account = accounts(copied, server.start())) {
            ask(
                    account.query(copied.account()),
                    "STREAM.CREATE." + copied.name(),
                    copied.configuration().alone());
        }
        server.stop();
        copied.into(server.store());
    }

    private ExitCode saved(CopiedStream copied, Login login, BackupDirectory backups)
            throws QueryFault, BackupException {
        try (var account = accounts(copied, login)) {
            ClusterQuery query = account.query(copied.account());
            var look = new StreamLook(query);
            if (after > 0) {
                ask(query, "STREAM.PURGE." + copied.name(), "{\"seq\":" + (after + 1) + "}");
            }
            long messages = messages(look, copied.name());
            if (messages == 0) {
                console.println("The store has no message of " + Messages.of(copied.name())
                        + (after > 0 ? " after sequence " + after : "") + ".");
                return ExitCode.OK;
            }
            String name = copied.name();
            if (as != null && !as.equals(name)) {
                name = as;
                renamed(copied, name, messages, query, look);
            }
            Outcome outcome = new StreamBackups(backups, account, console.clock()::now, PIECES)
                    .take(new StreamBackups.Target(copied.account(), name, "", version, List.of()), more -> {});
            if (outcome instanceof Outcome.Failed failed) {
                return console.end(ExitCode.STOPPED, Messages.of(name) + " was not saved: " + failed.why() + ".");
            }
            long kept = messages(look, name);
            console.println(Messages.plain(copied.account()) + " " + Messages.plain(name) + ": "
                    + Messages.count(kept, "message") + " saved in " + out);
            console.err()
                    .println("Bring " + (kept == 1 ? "it" : "them") + " into a cluster with: stretchc restore-stream "
                            + ShownWord.of(out) + " --replicas "
                            + copied.configuration().replicas() + " --topology TOPOLOGY");
            if (kept < messages) {
                console.say(Messages.text("""
                        note: %s of %s messages were left out, since nats-server takes each message id once. Without `--as`,
                        all of them are saved.""", messages - kept, messages));
            }
            return ExitCode.OK;
        }
    }

    /** Lets a stream of another name take all messages, and no more than these. */
    private void renamed(CopiedStream copied, String name, long messages, ClusterQuery query, StreamLook look)
            throws QueryFault, BackupException {
        String config = "{\"name\":\"" + name + "\",\"storage\":\"file\",\"num_replicas\":1,\"duplicate_window\":"
                + Duration.ofMillis(100).toNanos() + ",\"subjects\":[\"" + name + ".>\"]";
        ask(query, "STREAM.CREATE." + name, config + ",\"sources\":[{\"name\":\"" + copied.name() + "\"}]}");
        long seen = 0;
        long since = console.clock().nanos();
        while (seen < messages && console.clock().nanos() - since < STANDING.toNanos()) {
            long now = messages(look, name);
            if (now > seen) {
                seen = now;
                since = console.clock().nanos();
            }
            console.pause(LOOK);
        }
        ask(query, "STREAM.UPDATE." + name, config + "}");
    }

    private static long messages(StreamLook look, String stream) throws QueryFault {
        return look.info(stream)
                .map(StreamLook.Info::state)
                .map(s -> s.messages())
                .orElse(0L);
    }

    private static LiveAccounts accounts(CopiedStream copied, Login login) {
        return new LiveAccounts(new Logins(login, new TreeMap<>(Map.of(copied.account(), login)), "salvage"));
    }

    private static void ask(ClusterQuery query, String request, String payload) throws QueryFault, BackupException {
        Reply reply = query.ask(Login.JETSTREAM + "." + request, payload, ANSWER);
        Optional<String> fault = reply instanceof Reply.Answer answer
                ? JetStreamError.in(answer.text())
                : Optional.of("there is no answer");
        if (fault.isPresent()) {
            throw new BackupException("nats-server refused `" + request + "`: " + Messages.sentence(fault.get()) + ".");
        }
    }
}
