package io.stretchc.compiler.files;

import io.stretchc.language.diag.Code;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.system.AtomicFile;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The directory of one cluster below the output directory. Files are written under a temporary name and moved into
 * place, the manifest last. Files of former compiles are removed; other files are never touched.
 *
 * @param root directory of the cluster, such as {@code out/STRETCH}
 * @param topology file name of the topology that owns it
 */
public record OutputDirectory(Path root, String topology) {
    /**
     * Makes the names of temporary files unique within the process; the process id separates them from those of others.
     */
    private static final AtomicLong COUNTER = new AtomicLong();

    /** The first words of every configuration, see {@code server.conf.j2}. */
    private static final String MADE = "# Made by stretchc ";

    private static final long LARGEST = 16L << 20;

    /**
     * Finds the changes after which the directory holds these files.
     *
     * @param files path below the root to text
     * @param whole whether these are all files of the topology, so that other files of its manifest are removed; if
     * not, files that are not in the manifest are not added to it, so that a later compile neither misses nor removes
     * them
     */
    public List<Change> changes(SortedMap<String, String> files, boolean whole) throws OutputException {
        reachable();
        Manifest old = manifest();
        var changes = new ArrayList<Change>();
        for (Map.Entry<String, String> e : files.entrySet()) {
            String before = read(e.getKey());
            if (before != null && !before.equals(e.getValue())) {
                ours(e.getKey(), before, old);
            }
            changed(e.getKey(), before, e.getValue(), changes);
        }
        for (Map.Entry<String, String> former : whole ? old.files().entrySet() : Set.<Map.Entry<String, String>>of()) {
            String path = former.getKey();
            String before = files.containsKey(path) ? null : readQuietly(path);
            if (before != null) {
                boolean untouched = Sha256.hex(before).equals(former.getValue());
                changes.add(new Change(path, untouched ? Change.Kind.REMOVE : Change.Kind.KEEP, before, ""));
            }
        }
        String before = read(Manifest.NAME);
        if (whole || before != null) {
            changed(Manifest.NAME, before, next(old, files, whole).text(), changes);
        }
        return changes;
    }

    private static void changed(String path, @Nullable String before, String after, List<Change> changes) {
        if (before == null) {
            changes.add(new Change(path, Change.Kind.ADD, "", after));
        } else if (!before.equals(after)) {
            changes.add(new Change(path, Change.Kind.CHANGE, before, after));
        }
    }

    /**
     * The kinds of warnings that are newer than this directory: the release that wrote it did not know them. None are if
     * nothing was compiled into it.
     */
    public SortedSet<String> newer() {
        var all = new TreeSet<>(Manifest.of(topology, new TreeMap<>()).warnings());
        try {
            all.removeAll(manifest().warnings());
            return all;
        } catch (OutputException e) {
            return new TreeSet<>(); // whoever writes the directory is told
        }
    }

    /** Checks that a file in the way was written by a compile: the manifest or its first line says so. */
    private void ours(String path, String text, Manifest old) throws OutputException {
        if (!old.files().containsKey(path) && !text.startsWith(MADE)) {
            throw OutputException.of(Code.FS104, """
                    The file %s is in the way, and stretchc did not write it.

                    Move it elsewhere, or use another `--out`.""", root.resolve(path));
        }
    }

    /** Makes the changes. All new content is on disk before the first file is replaced. */
    public void apply(List<Change> changes) throws OutputException {
        if (changes.isEmpty()) {
            return;
        }
        for (Change c : changes) {
            guard(c.path());
        }
        var staged = new ConcurrentSkipListMap<String, Path>();
        try {
            var faults = new ConcurrentLinkedQueue<IOException>();
            changes.parallelStream().filter(Change::writes).forEach(c -> {
                try {
                    stage(c, staged);
                } catch (IOException e) {
                    faults.add(e); // an exception thrown from here would not wait for the other writers
                }
            });
            if (!faults.isEmpty()) {
                throw faults.remove();
            }
            for (Change c : changes) {
                Path temporary = staged.get(c.path());
                if (temporary != null) {
                    AtomicFile.replace(temporary, root.resolve(c.path()));
                } else if (c.kind() == Change.Kind.REMOVE) {
                    remove(root.resolve(c.path()));
                }
            }
        } catch (IOException e) {
            throw unreachable(e);
        } finally {
            staged.values().forEach(OutputDirectory::discard);
        }
    }

    /** Writes a new file beside the target. What has its name already, perhaps a link, is removed and never opened. */
    private void stage(Change c, Map<String, Path> staged) throws IOException {
        Path target = root.resolve(c.path());
        Path parent = Objects.requireNonNull(target.getParent(), "a file of a cluster has a directory");
        Files.createDirectories(parent);
        if (Files.isDirectory(target)) {
            throw new IOException(target + " is a directory");
        }
        long process = ProcessHandle.current().pid();
        Path temporary = parent.resolve(".stretchc-" + process + "-" + COUNTER.incrementAndGet() + ".tmp");
        staged.put(c.path(), temporary);
        Files.deleteIfExists(temporary);
        Files.writeString(temporary, c.after(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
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

    private static void discard(Path temporary) {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            // The file was moved already, or cannot be reached: nothing more can be done.
        }
    }

    private Manifest next(Manifest old, SortedMap<String, String> files, boolean whole) {
        var digests = new TreeMap<>(whole ? Map.of() : old.files());
        files.forEach((path, text) -> {
            if (whole || digests.containsKey(path)) {
                digests.put(path, Sha256.hex(text));
            }
        });
        return whole ? Manifest.of(topology, digests) : new Manifest(topology, digests, old.warnings());
    }

    private Manifest manifest() throws OutputException {
        String text = read(Manifest.NAME);
        if (text == null) {
            return Manifest.of(topology, new TreeMap<>());
        }
        Path file = root.resolve(Manifest.NAME);
        Manifest manifest = Manifest.parse(text).orElseThrow(() -> OutputException.of(Code.FS101, """
                        The manifest %s is damaged.

                        Restore it, or remove it; without it, no file of a former compile is removed.""", file));
        if (!manifest.topology().equals(topology)) {
            throw OutputException.of(Code.FS102, """
                    The directory %s was compiled from `%s`, not from `%s`.

                    Give the clusters different names or use another `--out`; if the topology file was renamed, write its
                    new name into %s.""", root, manifest.topology(), topology, file);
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

    private @Nullable String read(String path) throws OutputException {
        guard(path);
        Path file = root.resolve(path);
        try {
            if (Files.isSymbolicLink(file)) {
                return ""; // a link was not written by stretchc: it is replaced, and its target is not even read
            }
            if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                return null;
            }
            if (!Files.isRegularFile(file)) {
                throw new IOException(file + (Files.isDirectory(file) ? " is a directory" : " is a pipe or a device"));
            }
            if (Files.size(file) > LARGEST) {
                return ""; // longer than any compiled file
            }
            byte[] bytes = Files.readAllBytes(file);
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return ""; // not UTF-8, so not a compiled file: it differs from every compiled text
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    /** Checks that the directory can be created: some ancestor must be a directory, not a file. */
    private void reachable() throws OutputException {
        @Nullable Path nearest = root.toAbsolutePath();
        while (nearest != null && !Files.exists(nearest)) {
            nearest = nearest.getParent();
        }
        if (nearest != null && !Files.isDirectory(nearest)) {
            throw unreachable(new IOException(nearest + " is not a directory"));
        }
    }

    /** Checks that every parent of a file is a real directory: through a link, files elsewhere would be replaced. */
    private void guard(String path) throws OutputException {
        @Nullable Path directory = root.resolve(path).getParent();
        while (directory != null && directory.startsWith(root)) {
            if (Files.isSymbolicLink(directory)) {
                throw OutputException.of(Code.FS101, """
                        The output directory %s is a symbolic link; stretchc never writes through one.

                        Replace it by a directory, or name its target with `--out`.""", directory);
            }
            if (Files.exists(directory) && !Files.isDirectory(directory)) {
                throw unreachable(new IOException(directory + " is not a directory"));
            }
            directory = directory.getParent();
        }
    }

    private OutputException unreachable(IOException e) {
        String why = e instanceof AccessDeniedException denied
                ? "permission for " + denied.getFile() + " is denied"
                : e instanceof FileAlreadyExistsException exists
                        ? exists.getFile() + " is not a directory"
                        : Objects.toString(e.getMessage(), e.getClass().getSimpleName());
        return OutputException.of(Code.FS101, """
                The output directory %s cannot be used: %s.

                Check that it is a directory with write permission, or name another one with `--out`.""", root, why);
    }
}
