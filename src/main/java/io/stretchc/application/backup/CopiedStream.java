package io.stretchc.application.backup;

import io.stretchc.backups.codec.StoredConfig;
import io.stretchc.backups.store.BackupException;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A stream in the store of a stopped server, at {@code jetstream/ACCOUNT/streams/NAME}. */
record CopiedStream(Path directory, String account, String name) {
    private static final Path CONFIG_FILE = Path.of("meta.inf");
    private static final int MAX_SEARCH_DEPTH = 8;
    private static final int MAX_NAMES_IN_MESSAGE = 10;

    /**
     * Finds a stream below a directory.
     *
     * @param account null if only one account has a stream of this name
     */
    static CopiedStream find(Path storeCopy, @Nullable String account, String name) throws BackupException {
        List<CopiedStream> all;
        try (Stream<Path> files = Files.find(
                storeCopy.toAbsolutePath().normalize(),
                MAX_SEARCH_DEPTH,
                (path, attributes) -> path.endsWith(CONFIG_FILE))) {
            all = files.flatMap(p -> Stream.ofNullable(fromConfigFile(p)))
                    .sorted(Comparator.comparing(CopiedStream::account).thenComparing(CopiedStream::name))
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new BackupException("cannot read the store " + Messages.quote(storeCopy));
        }
        List<CopiedStream> matches = all.stream()
                .filter(s -> s.name.equals(name) && (account == null || s.account.equals(account)))
                .toList();
        if (matches.size() > 1) {
            throw new BackupException(
                    Messages.format("""
        found more than one stream `%s` in `%s`

        Accounts with this stream: %s. Select one with `--account`, or pass the store of a single
        server.""", name, storeCopy, distinctNames(matches, CopiedStream::account)));
        }
        if (matches.isEmpty()) {
            String hint = all.isEmpty()
                    ? "Pass the store directory of a server: the one that contains `jetstream`."
                    : Messages.format("Streams in this store: %s", distinctNames(all, CopiedStream::name));
            throw new BackupException(Messages.format("stream `%s` not found in `%s`\n\n%s", name, storeCopy, hint));
        }
        if (Files.exists(matches.get(0).directory.resolve("meta.key"))) {
            throw new BackupException(
                    "cannot salvage from an encrypted store\n\nStart a standalone nats-server on a copy of the store,"
                            + " with the cluster's encryption key. Then run `stretchc backup` against that server.");
        }
        return matches.get(0);
    }

    private static List<String> distinctNames(List<CopiedStream> streams, Function<CopiedStream, String> name) {
        return streams.stream().map(name).distinct().limit(MAX_NAMES_IN_MESSAGE).toList();
    }

    /**
     * Parses a path that ends in {@code ACCOUNT/streams/NAME/meta.inf}; null for any other, such as that of a consumer.
     */
    private static @Nullable CopiedStream fromConfigFile(Path configFile) {
        int depth = configFile.getNameCount();
        if (depth < 4 || !configFile.getName(depth - 3).endsWith("streams")) {
            return null;
        }
        String account = configFile.getName(depth - 4).toString();
        String name = configFile.getName(depth - 2).toString();
        return new CopiedStream(configFile.resolveSibling("").normalize(), account, name);
    }

    StoredConfig readConfig() throws BackupException {
        Path file = directory.resolve(CONFIG_FILE);
        try {
            return StoredConfig.read(Files.readString(file))
                    .orElseThrow(
                            () -> new BackupException(Messages.quote(file) + " is not a valid stream configuration"));
        } catch (IOException e) {
            throw new BackupException("cannot read " + Messages.quote(file));
        }
    }

    /** Replaces the message blocks of the stream of the same name in another store by copies of this stream's. */
    void copyMessagesInto(Path store) throws IOException {
        Path targetDirectory;
        try (Stream<Path> files = Files.find(
                store, MAX_SEARCH_DEPTH, (path, attributes) -> path.endsWith(Path.of("streams", name, "msgs")))) {
            targetDirectory =
                    files.findFirst().orElseThrow(() -> new IOException("the server did not create the stream"));
        }
        AtomicFile.delete(targetDirectory);
        Files.createDirectories(targetDirectory);
        try (Stream<Path> files = Files.list(directory.resolve("msgs"))) {
            for (Path file : files.toList()) {
                Files.copy(file, targetDirectory.resolve(file.getFileName()));
            }
        }
    }
}
