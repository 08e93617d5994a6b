package io.stretchc.application.backup;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.backups.codec.StreamInspector;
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
 * @param storeCopy the copied store
 * @param account the stream's account; null if it is the only one with such a stream
 * @param newName another name for the stream; null for its own
 * @param afterSequence the last sequence that is not wanted; 0 for all messages
 * @param version the release of the cluster
 * @param outputDirectory the directory of the backup
 */
public record SalvageRun(
        Console console,
        String storeCopy,
        @Nullable String account,
        String stream,
        @Nullable String newName,
        long afterSequence,
        ServerVersion version,
        String outputDirectory) {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(20);
    private static final StreamBackups.Settings TRANSFER_SETTINGS =
            new StreamBackups.Settings(128 << 10, 8 << 20, Duration.ofSeconds(20));

    public ExitCode run() throws QueryFault, BackupException {
        CopiedStream copied = CopiedStream.find(Path.of(storeCopy), account, stream);
        ServerBinary binary = fetchBinary();
        try (var backups = BackupDirectory.open(outputDirectory)) {
            Path workDirectory =
                    Files.createTempDirectory(Path.of(outputDirectory).toAbsolutePath(), ".salvage");
            try (var server = new StandaloneServer(workDirectory, binary, console)) {
                importMessages(copied, server);
                return backUp(copied, server.start(), backups);
            } finally {
                AtomicFile.delete(workDirectory);
            }
        } catch (IOException e) {
            throw new BackupException("The messages cannot be copied to " + Messages.of(outputDirectory)
                    + "; it needs room for two copies of the stream.");
        }
    }

    private ServerBinary fetchBinary() throws BackupException {
        try {
            return new BinaryFinder(console.environment(), console.err()::println, console.clock()::now)
                    .fetch(WantedVersion.exactly(version));
        } catch (BinaryException e) {
            throw new BackupException(e.line());
        }
    }

    /** Lets the server create the stream, and gives it the messages while it does not run. */
    private static void importMessages(CopiedStream copied, StandaloneServer server)
            throws QueryFault, BackupException, IOException {
        try (var account = accounts(copied, server.start())) {
            request(
                    account.query(copied.account()),
                    "STREAM.CREATE." + copied.name(),
                    copied.readConfig().standaloneConfig());
        }
        server.stop();
        copied.copyMessagesInto(server.store());
    }

    private ExitCode backUp(CopiedStream copied, Login credentials, BackupDirectory backups)
            throws QueryFault, BackupException {
        try (var account = accounts(copied, credentials)) {
            ClusterQuery query = account.query(copied.account());
            var streamInfos = new StreamInspector(query);
            if (afterSequence > 0) {
                request(query, "STREAM.PURGE." + copied.name(), "{\"seq\":" + (afterSequence + 1) + "}");
            }
            long messages = messageCount(streamInfos, copied.name());
            if (messages == 0) {
                console.println("The store has no message of " + Messages.of(copied.name())
                        + (afterSequence > 0 ? " after sequence " + afterSequence : "") + ".");
                return ExitCode.OK;
            }
            String name = copied.name();
            if (newName != null && !newName.equals(name)) {
                name = newName;
                copyToNewStream(copied, name, messages, query, streamInfos);
            }
            Outcome outcome = new StreamBackups(backups, account, console.clock()::now, TRANSFER_SETTINGS)
                    .take(new StreamBackups.Target(copied.account(), name, "", version, List.of()), more -> {});
            if (outcome instanceof Outcome.Failed failed) {
                return console.end(ExitCode.STOPPED, Messages.of(name) + " was not saved: " + failed.why() + ".");
            }
            long savedMessages = messageCount(streamInfos, name);
            console.println(Messages.plain(copied.account()) + " " + Messages.plain(name) + ": "
                    + Messages.count(savedMessages, "message") + " saved in " + outputDirectory);
            console.err()
                    .println("Bring " + (savedMessages == 1 ? "it" : "them")
                            + " into a cluster with: stretchc restore-stream "
                            + ShownWord.of(outputDirectory) + " --replicas "
                            + copied.readConfig().replicas() + " --topology TOPOLOGY");
            if (savedMessages < messages) {
                console.say(Messages.text("""
                        note: %s of %s messages were left out, since nats-server takes each message id once. Without `--as`,
                        all of them are saved.""", messages - savedMessages, messages));
            }
            return ExitCode.OK;
        }
    }

    /** Lets a stream of another name take all messages, and no more than these. */
    private void copyToNewStream(
            CopiedStream copied, String name, long messages, ClusterQuery query, StreamInspector streamInfos)
            throws QueryFault, BackupException {
        String config = "{\"name\":\"" + name + "\",\"storage\":\"file\",\"num_replicas\":1,\"duplicate_window\":"
                + Duration.ofMillis(100).toNanos() + ",\"subjects\":[\"" + name + ".>\"]";
        request(query, "STREAM.CREATE." + name, config + ",\"sources\":[{\"name\":\"" + copied.name() + "\"}]}");
        long copiedMessages = 0;
        long lastProgress = console.clock().nanos();
        while (copiedMessages < messages && console.clock().nanos() - lastProgress < STALL_TIMEOUT.toNanos()) {
            long count = messageCount(streamInfos, name);
            if (count > copiedMessages) {
                copiedMessages = count;
                lastProgress = console.clock().nanos();
            }
            console.pause(POLL_INTERVAL);
        }
        request(query, "STREAM.UPDATE." + name, config + "}");
    }

    private static long messageCount(StreamInspector streamInfos, String stream) throws QueryFault {
        return streamInfos
                .info(stream)
                .map(StreamInspector.Info::state)
                .map(s -> s.messages())
                .orElse(0L);
    }

    private static LiveAccounts accounts(CopiedStream copied, Login credentials) {
        return new LiveAccounts(
                new Logins(credentials, new TreeMap<>(Map.of(copied.account(), credentials)), "salvage"));
    }

    private static void request(ClusterQuery query, String api, String payload) throws QueryFault, BackupException {
        Reply reply = query.ask(Login.JETSTREAM + "." + api, payload, REQUEST_TIMEOUT);
        Optional<String> error = reply instanceof Reply.Answer answer
                ? JetStreamError.in(answer.text())
                : Optional.of("there is no answer");
        if (error.isPresent()) {
            throw new BackupException("nats-server refused `" + api + "`: " + Messages.sentence(error.get()) + ".");
        }
    }
}
