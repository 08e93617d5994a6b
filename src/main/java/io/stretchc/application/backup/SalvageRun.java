package io.stretchc.application.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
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
 * One run of {@code salvage}: creates a backup of a stream from the store of a lost server. A temporary nats-server
 * creates the same stream, gets copies of the message blocks, and writes the archive. The given store is not changed.
 *
 * @param storeCopy the directory of the store
 * @param account the stream's account; null if only one account has such a stream
 * @param newName another name for the stream in the backup; null to keep its name
 * @param afterSequence only later messages are saved; 0 for all
 * @param version the nats-server version that wrote the store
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
            throw new BackupException("cannot copy the messages to " + Messages.quote(outputDirectory)
                    + "\n\nCheck that the directory is writable, and has free space for twice the size of the stream.");
        }
    }

    private ServerBinary fetchBinary() throws BackupException {
        try {
            return new BinaryFinder(console.environment(), console.err()::println, console.clock()::now)
                    .fetch(WantedVersion.exactly(version));
        } catch (BinaryException e) {
            throw new BackupException(e.getMessage());
        }
    }

    /** Creates the stream on the server, stops the server, and replaces the stream's message blocks. */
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

    private ExitCode backUp(CopiedStream copied, ConnectionSettings credentials, BackupDirectory backups)
            throws QueryFault, BackupException {
        try (var account = accounts(copied, credentials)) {
            ClusterQuery query = account.query(copied.account());
            var inspector = new StreamInspector(query);
            if (afterSequence > 0) {
                request(
                        query,
                        "STREAM.PURGE." + copied.name(),
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("seq", afterSequence + 1)
                                .toString());
            }
            long messages = messageCount(inspector, copied.name());
            if (messages == 0) {
                console.println(
                        "Nothing to salvage: stream " + Messages.quote(new StreamId(copied.account(), copied.name()))
                                + " has no messages in this store"
                                + (afterSequence > 0 ? " after sequence " + afterSequence : "") + ".");
                return ExitCode.OK;
            }
            String name = copied.name();
            if (newName != null && !newName.equals(name)) {
                name = newName;
                copyToNewStream(copied, name, messages, query, inspector);
            }
            Outcome outcome = new StreamBackups(backups, account, console.clock()::now, TRANSFER_SETTINGS)
                    .backUp(new StreamBackups.Target(copied.account(), name, "", version, List.of()), bytes -> {});
            if (outcome instanceof Outcome.Failed failed) {
                return console.fail(
                        ExitCode.STOPPED,
                        "cannot salvage stream " + Messages.quote(new StreamId(copied.account(), name)) + ": "
                                + failed.reason());
            }
            long savedMessages = messageCount(inspector, name);
            console.println(Messages.sanitize(copied.account()) + "/" + Messages.sanitize(name) + ": "
                    + Messages.formatCount(savedMessages, "message") + " saved in " + outputDirectory);
            console.err()
                    .println("To restore the backup, run: stretchc restore-stream "
                            + DisplayedArgument.quote(outputDirectory) + " --replicas "
                            + copied.readConfig().replicas() + " --topology TOPOLOGY");
            if (savedMessages < messages) {
                console.say(Messages.format("""
                        Warning: %s of %s messages were dropped because they have duplicate message IDs. To keep all
                        messages, run this command without `--as`.""", messages - savedMessages, messages));
            }
            return ExitCode.OK;
        }
    }

    /** Copies the messages to a new stream that sources them, and then removes the source from its configuration. */
    private void copyToNewStream(
            CopiedStream copied, String name, long messages, ClusterQuery query, StreamInspector inspector)
            throws QueryFault, BackupException {
        // A stream drops messages whose id it has seen within its duplicate window, so the window is the minimum.
        ObjectNode config = JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("storage", "file")
                .put("num_replicas", 1)
                .put("duplicate_window", Duration.ofMillis(100).toNanos());
        config.putArray("subjects").add(name + ".>");
        ObjectNode withSource = config.deepCopy();
        withSource.putArray("sources").addObject().put("name", copied.name());
        request(query, "STREAM.CREATE." + name, withSource.toString());
        long copiedMessages = 0;
        long lastProgress = console.clock().nanos();
        while (copiedMessages < messages && console.clock().nanos() - lastProgress < STALL_TIMEOUT.toNanos()) {
            long count = messageCount(inspector, name);
            if (count > copiedMessages) {
                copiedMessages = count;
                lastProgress = console.clock().nanos();
            }
            console.pause(POLL_INTERVAL);
        }
        request(query, "STREAM.UPDATE." + name, config.toString());
    }

    private static long messageCount(StreamInspector inspector, String stream) throws QueryFault {
        return inspector.info(stream).map(info -> info.state().messages()).orElse(0L);
    }

    private static LiveAccounts accounts(CopiedStream copied, ConnectionSettings credentials) {
        return new LiveAccounts(new ClusterConnectionSettings(
                credentials, new TreeMap<>(Map.of(copied.account(), credentials)), "salvage"));
    }

    private static void request(ClusterQuery query, String api, String payload) throws QueryFault, BackupException {
        Reply reply = query.ask(ConnectionSettings.DEFAULT_API_PREFIX + "." + api, payload, REQUEST_TIMEOUT);
        Optional<String> error =
                reply instanceof Reply.Answer ? reply.error().map(JetStreamApiError::text) : Optional.of("no response");
        if (error.isPresent()) {
            throw new BackupException("the temporary nats-server rejected " + Messages.quote(api) + ": "
                    + Messages.sanitizeSentence(error.get()));
        }
    }
}
