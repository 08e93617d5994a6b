package io.stretchc.application.backup;

import io.stretchc.backups.codec.StoredConfig;
import io.stretchc.backups.store.BackupException;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.system.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A stream in the store of a server that does not run: a directory below that of its account. */
record CopiedStream(Path directory, String account, String name) {
    private static final Path CONFIGURATION = Path.of("meta.inf");
    private static final int DEPTH = 8;
    private static final int MOST_NAMED = 10;

    /**
     * Finds a stream below a directory.
     *
     * @param account its account; null if only one account has a stream of this name
     */
    static CopiedStream in(Path copy, @Nullable String account, String name) throws BackupException {
        List<CopiedStream> all;
        try (Stream<Path> files = Files.find(
                copy.toAbsolutePath().normalize(), DEPTH, (p, a) -> p.endsWith(CONFIGURATION) && of(p) != null)) {
            all = files.flatMap(p -> Stream.ofNullable(of(p)))
                    .sorted(Comparator.comparing(CopiedStream::account).thenComparing(CopiedStream::name))
                    .toList();
        } catch (IOException | java.io.UncheckedIOException e) {
            throw new BackupException("The copy in " + Messages.of(copy) + " cannot be read.");
        }
        List<CopiedStream> found = all.stream()
                .filter(s -> s.name.equals(name) && (account == null || s.account.equals(account)))
                .toList();
        if (found.size() > 1) {
            throw new BackupException(Messages.text("""
                    Several streams below `%s` are called `%s`, in %s. Name the account with `--account`, or the
                    directory of one server.""", copy, name, names(found, CopiedStream::account)));
        }
        if (found.isEmpty()) {
            String others = all.isEmpty()
                    ? ". Name the store of a server: the directory that contains `jetstream`."
                    : Messages.text(", but there are %s.", names(all, CopiedStream::name));
            throw new BackupException(
                    "There is no stream " + Messages.of(name) + " below " + Messages.of(copy) + others);
        }
        if (Files.exists(found.get(0).directory.resolve("meta.key"))) {
            throw new BackupException(
                    "The store is encrypted. Start a nats-server of its own on a copy, with the key of the"
                            + " cluster, and use `stretchc backup` there.");
        }
        return found.get(0);
    }

    private static List<String> names(List<CopiedStream> streams, Function<CopiedStream, String> name) {
        return streams.stream().map(name).distinct().limit(MOST_NAMED).toList();
    }

    private static @Nullable CopiedStream of(Path configuration) {
        int names = configuration.getNameCount();
        return names > 3 && configuration.getName(names - 3).endsWith("streams")
                ? new CopiedStream(
                        configuration.resolveSibling("").normalize(),
                        configuration.getName(names - 4).toString(),
                        configuration.getName(names - 2).toString())
                : null;
    }

    StoredConfig configuration() throws BackupException {
        Path file = directory.resolve(CONFIGURATION);
        try {
            return StoredConfig.read(Files.readString(file))
                    .orElseThrow(
                            () -> new BackupException(Messages.of(file) + " is not the configuration of a stream."));
        } catch (IOException e) {
            throw new BackupException(Messages.of(file) + " cannot be read.");
        }
    }

    /** Copies its messages in place of those of the same stream in another store. */
    void into(Path store) throws IOException {
        Path to;
        try (Stream<Path> files = Files.find(store, DEPTH, (p, a) -> p.endsWith(Path.of("streams", name, "msgs")))) {
            to = files.findFirst().orElseThrow(() -> new IOException("the server did not create the stream"));
        }
        AtomicFile.delete(to);
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(directory.resolve("msgs"))) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }
}
