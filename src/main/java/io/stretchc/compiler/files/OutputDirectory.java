package io.stretchc.compiler.files;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.files.OutputException.Obstacle;
import io.stretchc.language.diag.Code;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The directory of one cluster below the output directory. Files are written under a temporary name and then moved into
 * place, the manifest last. Obsolete files of earlier compiles are removed; other files are never touched.
 *
 * @param root the directory of the cluster, such as {@code out/STRETCH}
 * @param topology the file name of the topology that owns it
 */
public record OutputDirectory(Path root, String topology) {
    /** Together with the process id, this makes the names of temporary files unique. */
    private static final AtomicLong TEMPORARY_FILE_COUNTER = new AtomicLong();

    /** The start of every compiled configuration; see {@code server.conf.j2}. */
    private static final String GENERATED_HEADER = "# Made by stretchc ";

    private static final long MAX_FILE_BYTES = 16L << 20;

    /**
     * Finds the changes after which the directory holds exactly these compiled files.
     *
     * @param compiled the text of every file of the topology, by its path below the root
     */
    public List<FileChange> findChanges(SortedMap<String, String> compiled) throws OutputException {
        requireCreatable();
        SortedMap<String, String> files = withoutNewFingerprints(compiled);
        Manifest previous = readManifest();
        List<FileChange> changes = findWrites(files, previous);
        for (Map.Entry<String, String> listed : previous.files().entrySet()) {
            String path = listed.getKey();
            String before = files.containsKey(path) ? null : readQuietly(path);
            if (before != null) {
                boolean untouched = Sha256.hex(before).equals(listed.getValue());
                changes.add(
                        new FileChange(path, untouched ? FileChange.Kind.REMOVE : FileChange.Kind.KEEP, before, ""));
            }
        }
        var digests = new TreeMap<String, String>();
        files.forEach((path, text) -> digests.put(path, Sha256.hex(text)));
        addIfDifferent(
                Manifest.FILE_NAME,
                read(Manifest.FILE_NAME),
                Manifest.of(topology, digests).toJson(),
                changes);
        return changes;
    }

    /**
     * Leaves out the fingerprints that an otherwise unchanged configuration lacks, so that an upgrade of stretchc alone
     * changes no deployed setting. {@code apply} adds them to the files that it deploys.
     */
    private SortedMap<String, String> withoutNewFingerprints(SortedMap<String, String> compiled) {
        var files = new TreeMap<>(compiled);
        files.replaceAll((path, text) -> {
            String before = path.endsWith(".conf") ? readQuietly(path) : null;
            boolean lacksThem = before != null
                    && before.startsWith(GENERATED_HEADER)
                    && Fingerprints.inText(before).isEmpty()
                    && readSettings(before).equals(readSettings(text));
            return lacksThem ? Fingerprints.NONE.restrict(text) : text;
        });
        return files;
    }

    /** Parses a configuration without its tags, which plans edit; empty if it is invalid. */
    private static Optional<ConfBlock> readSettings(String text) {
        try {
            ConfBlock settings =
                    ConfReader.forCompiled("", variable -> null).read("", Fingerprints.NONE.restrict(text));
            settings.remove("server_tags");
            return Optional.of(settings);
        } catch (ConfException e) {
            return Optional.empty();
        }
    }

    /**
     * Finds the changes that write some files and remove none. A file that the manifest does not list is not added to
     * it, so that a later complete compile neither misses nor removes it.
     *
     * @param files the text of each file, by its path below the root
     */
    public List<FileChange> findPartialChanges(SortedMap<String, String> files) throws OutputException {
        requireCreatable();
        Manifest previous = readManifest();
        List<FileChange> changes = findWrites(files, previous);
        String manifestBefore = read(Manifest.FILE_NAME);
        if (manifestBefore != null) {
            var digests = new TreeMap<>(previous.files());
            files.forEach((path, text) -> digests.replace(path, Sha256.hex(text)));
            var updated = new Manifest(topology, digests, previous.warnings());
            addIfDifferent(Manifest.FILE_NAME, manifestBefore, updated.toJson(), changes);
        }
        return changes;
    }

    private List<FileChange> findWrites(SortedMap<String, String> files, Manifest previous) throws OutputException {
        var changes = new ArrayList<FileChange>();
        for (Map.Entry<String, String> file : files.entrySet()) {
            String before = read(file.getKey());
            if (before != null && !before.equals(file.getValue())) {
                requireGenerated(file.getKey(), before, previous);
            }
            addIfDifferent(file.getKey(), before, file.getValue(), changes);
        }
        return changes;
    }

    private static void addIfDifferent(String path, @Nullable String before, String after, List<FileChange> changes) {
        if (before == null) {
            changes.add(new FileChange(path, FileChange.Kind.ADD, "", after));
        } else if (!before.equals(after)) {
            changes.add(new FileChange(path, FileChange.Kind.CHANGE, before, after));
        }
    }

    /**
     * Returns the warning codes that the version of stretchc which wrote this directory did not know; none if nothing
     * was compiled into it.
     */
    public SortedSet<String> warningsAddedSinceCompile() {
        var all = new TreeSet<>(Manifest.of(topology, new TreeMap<>()).warnings());
        try {
            all.removeAll(readManifest().warnings());
            return all;
        } catch (OutputException e) {
            return new TreeSet<>(); // Writing the directory reports the error.
        }
    }

    /** Only a file that the manifest lists, or that starts with the generated header, may be overwritten. */
    private void requireGenerated(String path, String text, Manifest previous) throws OutputException {
        if (!previous.files().containsKey(path) && !text.startsWith(GENERATED_HEADER)) {
            throw new OutputException(
                    Code.FS104,
                    Messages.format("Cannot overwrite %s: stretchc did not generate it.", root.resolve(path)),
                    "Move the file, or choose another directory with `--out`.");
        }
    }

    /** Applies the changes. All new content is written before the first file is replaced. */
    public void apply(List<FileChange> changes) throws OutputException {
        if (changes.isEmpty()) {
            return;
        }
        for (FileChange change : changes) {
            requireRealParents(change.path());
        }
        var staged = new HashMap<String, Path>();
        try {
            for (FileChange change : changes) {
                if (change.writesContent()) {
                    stage(change, staged);
                }
            }
            for (FileChange change : changes) {
                Path temporary = staged.get(change.path());
                if (temporary != null) {
                    AtomicFile.replace(temporary, root.resolve(change.path()));
                } else if (change.kind() == FileChange.Kind.REMOVE) {
                    remove(root.resolve(change.path()));
                }
            }
        } catch (IOException e) {
            throw toOutputException(e);
        } finally {
            staged.values().forEach(OutputDirectory::deleteTemporary);
        }
    }

    /**
     * Writes a temporary file beside the target. Anything that has its name, such as a link, is removed and never
     * opened.
     */
    private void stage(FileChange change, Map<String, Path> staged) throws IOException {
        Path target = root.resolve(change.path());
        Path parent = Objects.requireNonNull(target.getParent(), "a file of a cluster has a directory");
        Files.createDirectories(parent);
        if (Files.isDirectory(target)) {
            throw new IOException(target + " is a directory");
        }
        long pid = ProcessHandle.current().pid();
        Path temporary = parent.resolve(".stretchc-" + pid + "-" + TEMPORARY_FILE_COUNTER.incrementAndGet() + ".tmp");
        staged.put(change.path(), temporary);
        Files.deleteIfExists(temporary);
        Files.writeString(temporary, change.after(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    private void remove(Path file) throws IOException {
        Files.deleteIfExists(file);
        Path parent = file.getParent();
        if (parent != null && !parent.equals(root)) {
            try {
                Files.deleteIfExists(parent);
            } catch (DirectoryNotEmptyException e) {
                // Other files are still there.
            }
        }
    }

    private static void deleteTemporary(Path temporary) {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            // The file was moved already, or cannot be reached: nothing more can be done.
        }
    }

    private Manifest readManifest() throws OutputException {
        String text = read(Manifest.FILE_NAME);
        if (text == null) {
            return Manifest.of(topology, new TreeMap<>());
        }
        Path file = root.resolve(Manifest.FILE_NAME);
        Manifest manifest = Manifest.parse(text)
                .orElseThrow(() -> new OutputException(
                        Obstacle.DAMAGED_MANIFEST,
                        Messages.format("The manifest %s is corrupt.", file),
                        "Restore it from version control, or delete it. Without it, obsolete files are not removed."));
        if (!manifest.topology().equals(topology)) {
            throw new OutputException(
                    Code.FS102,
                    Messages.format(
                            "The directory %s was compiled from `%s`, not from `%s`.",
                            root, manifest.topology(), topology),
                    Messages.format("""
    Use a different cluster name or `--out` directory. If you renamed the topology file, update `topology` in %s.""", file));
        }
        return manifest;
    }

    private @Nullable String readQuietly(String path) {
        try {
            return read(path);
        } catch (OutputException e) {
            return null;
        }
    }

    /**
     * Returns the content of a file: null if it does not exist, and an empty string if it cannot be a compiled file.
     */
    private @Nullable String read(String path) throws OutputException {
        requireRealParents(path);
        Path file = root.resolve(path);
        try {
            if (Files.isSymbolicLink(file)) {
                return ""; // stretchc writes no links: this one is replaced, and its target is not read.
            }
            if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                return null;
            }
            if (Files.isDirectory(file)) {
                throw unusable(Obstacle.DIRECTORY_IN_PLACE_OF_FILE, file + " is a directory");
            }
            if (!Files.isRegularFile(file)) {
                throw unusable(Obstacle.SPECIAL_FILE, file + " is a pipe or a device");
            }
            if (Files.size(file) > MAX_FILE_BYTES) {
                return ""; // It is larger than any compiled file.
            }
            byte[] bytes = Files.readAllBytes(file);
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return ""; // It is not UTF-8, so it differs from every compiled text.
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            throw toOutputException(e);
        }
    }

    /** Checks that the nearest existing ancestor of the root is a directory. */
    private void requireCreatable() throws OutputException {
        @Nullable Path nearest = root.toAbsolutePath();
        while (nearest != null && !Files.exists(nearest)) {
            nearest = nearest.getParent();
        }
        if (nearest != null && !Files.isDirectory(nearest)) {
            throw notADirectory(nearest.toString());
        }
    }

    /** Checks that every parent of a file is a real directory. Writing through a link would replace files elsewhere. */
    private void requireRealParents(String path) throws OutputException {
        @Nullable Path directory = root.resolve(path).getParent();
        while (directory != null && directory.startsWith(root)) {
            if (Files.isSymbolicLink(directory)) {
                throw new OutputException(
                        Obstacle.SYMBOLIC_LINK,
                        Messages.format(
                                "The output directory %s is a symbolic link, which stretchc does not follow.",
                                directory),
                        "Replace the link with a directory, or pass its target to `--out`.");
            }
            if (Files.exists(directory) && !Files.isDirectory(directory)) {
                throw notADirectory(directory.toString());
            }
            directory = directory.getParent();
        }
    }

    private OutputException toOutputException(IOException failure) {
        if (failure instanceof AccessDeniedException denied) {
            return unusable(Obstacle.ACCESS_DENIED, "permission denied for " + denied.getFile());
        }
        if (failure instanceof FileAlreadyExistsException exists) {
            return notADirectory(String.valueOf(exists.getFile()));
        }
        return unusable(
                Obstacle.IO_ERROR,
                Objects.toString(failure.getMessage(), failure.getClass().getSimpleName()));
    }

    private OutputException notADirectory(String path) {
        return unusable(Obstacle.NOT_A_DIRECTORY, path + " is not a directory");
    }

    private OutputException unusable(Obstacle obstacle, String cause) {
        return new OutputException(
                obstacle,
                Messages.format("Cannot use the output directory %s: %s.", root, cause),
                "Make it a writable directory, or choose another one with `--out`.");
    }
}
