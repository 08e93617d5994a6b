package io.stretchc.driver;

import static io.stretchc.driver.StoreFiles.BACKUP_PREFIX;
import static io.stretchc.driver.StoreFiles.DATA_DIRECTORY;
import static io.stretchc.driver.StoreFiles.MARKER;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.driver.StoreFiles.Listing;
import io.stretchc.driver.StoreFiles.StoredFile;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.ByteCounts;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Driver.CopyProgress;
import io.stretchc.recovery.run.Driver.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up the store of a running server, for all drivers that reach its files. Clients wait for a failover, so this
 * has two phases:
 *
 * <ol>
 *   <li>{@link #take} creates a directory in the store. It gets reflinks, or hard links to the {@link MessageBlocks}
 *       that they protect, and copies of the other files. It has its final name only once it has every file.
 *   <li>{@link #complete} runs after the plan, and replaces the hard links by copies.
 * </ol>
 */
public record StoreBackups(ServerName server, StoreFiles store) {
    private static final Logger LOG = LoggerFactory.getLogger(StoreBackups.class);
    private static final String STORE = ".";
    private static final String PARTIAL_SUFFIX = KeptStore.PARTIAL_SUFFIX;

    /** A file is copied again if the server has rewritten it meanwhile. */
    private static final int MAX_COPY_ATTEMPTS = 3;

    /** Backs up everything that the server stores. */
    public Outcome takeAll(String runName, CopyProgress progress) {
        return take(List.of(DATA_DIRECTORY), runName, progress);
    }

    /** Backs up these directories of the store. That of a memory stream does not exist, which the outcome says. */
    public Outcome take(List<String> directories, String runName, CopyProgress progress) {
        try {
            Listing listing = store.list(STORE, directories);
            if (!listing.hasData() || (listing.files().isEmpty() && directories.contains(DATA_DIRECTORY))) {
                throw new HostException(store.describe(DATA_DIRECTORY) + " is empty or missing.");
            }
            if (listing.files().isEmpty()) {
                return new Outcome.Acted(
                        Messages.format("No stream at risk has files on server `%s`, so nothing was copied.", server));
            }
            for (String abandoned : filter(listing.backups(), name -> name.endsWith(PARTIAL_SUFFIX))) {
                store.delete(abandoned);
            }
            String backup = BACKUP_PREFIX + runName;
            while (listing.backups().contains(backup)) {
                backup += "+";
            }
            return new Outcome.Acted(
                    create(backup, directories, listing, progress) + describeMissing(directories, listing));
        } catch (HostException e) {
            return new Outcome.Failed(Messages.format("""
                    Cannot back up the store of server `%s`. %s Back it up manually and pass `--copies-made`, or pass
                    `--no-copy-stores` to continue without a store backup.""", server, e.getMessage()));
        }
    }

    private String create(String backup, List<String> directories, Listing source, CopyProgress progress)
            throws HostException {
        String partial = backup + PARTIAL_SUFFIX;
        try {
            List<StoredFile> linkable = MessageBlocks.findLinkable(source.files());
            store.share(linkable, without(source.files(), linkable), partial);
            List<StoredFile> shared = store.list(partial, directories).files();
            List<StoredFile> unshared = findIncomplete(source.files(), shared);
            StoreFiles.requireSpace(unshared, source.freeBytes(), store.describe(STORE));
            List<StoredFile> saved = unshared.isEmpty() ? shared : copy(unshared, directories, partial, progress);
            if (saved.isEmpty()) {
                throw new HostException("The server deleted the files while they were copied.");
            }
            store.commit(partial, backup);
            return Messages.format(
                    "Backed up the store of server `%s` to %s (%s [file|files], %s, of which %s are linked).",
                    server,
                    store.describe(backup),
                    saved.size(),
                    ByteCounts.formatMegabytes(StoredFile.totalSize(saved)),
                    ByteCounts.formatMegabytes(StoredFile.totalSize(shared)));
        } catch (HostException e) {
            deleteIfPossible(partial);
            throw e;
        }
    }

    /** Copies files until the backup has each of them that the store still has, and returns the backup's files. */
    private List<StoredFile> copy(
            List<StoredFile> files, List<String> directories, String partial, CopyProgress progress)
            throws HostException {
        List<StoredFile> pending = files;
        for (int attempt = 0; attempt < MAX_COPY_ATTEMPTS; attempt++) {
            store.copy(pending, partial, progress);
            List<StoredFile> saved = store.list(partial, directories).files();
            pending = findIncomplete(pending, saved);
            if (!pending.isEmpty()) {
                pending = findIncomplete(store.list(STORE, pathsOf(pending)).files(), saved);
            }
            if (pending.isEmpty()) {
                return saved;
            }
        }
        throw new HostException("The copy of " + store.describe(pending.get(0).path()) + " is missing or incomplete.");
    }

    /** Only blocks are compared by size: the server rewrites the other files all the time. */
    private static List<StoredFile> findIncomplete(List<StoredFile> originals, List<StoredFile> copies) {
        Map<String, Long> sizes =
                copies.stream().collect(Collectors.toMap(StoredFile::path, StoredFile::size, Math::min));
        return filter(originals, original -> {
            Long size = sizes.get(original.path());
            return size == null || (MessageBlocks.isBlock(original) && size < original.size());
        });
    }

    /** After a full disk, a partial copy must not keep it full. */
    private void deleteIfPossible(String partial) {
        try {
            store.delete(partial);
        } catch (HostException e) {
            LOG.debug("Cannot delete {} of server {}; the next backup does", partial, server);
        }
    }

    private static String describeMissing(List<String> directories, Listing listing) {
        List<String> missing = filter(
                directories,
                directory ->
                        listing.files().stream().noneMatch(file -> file.path().startsWith(directory + "/")));
        return missing.isEmpty()
                ? ""
                : " " + Messages.format("%s [has|have] no files there, and [is|are] not in the backup.", missing);
    }

    /**
     * Makes the backups in the store independent of it, also those of interrupted runs. The text of the outcome is
     * empty if there are none.
     */
    public Outcome complete(CopyProgress progress) {
        var results = new ArrayList<String>();
        boolean isIntact = true;
        try {
            for (String backup : findMarkedBackups()) {
                String location = separate(backup, progress);
                List<String> changed = findChangedBlocks(backup);
                store.release(backup);
                isIntact &= changed.isEmpty();
                results.add(describeCompletion(location, changed));
            }
        } catch (HostException e) {
            isIntact = false;
            results.add(
                    0,
                    Messages.format(
                            "A store backup of server `%s` may still have hard links to its store. %s",
                            server, e.getMessage()));
        }
        String text = String.join("\n", results);
        return isIntact ? new Outcome.Acted(text) : new Outcome.Failed(text);
    }

    private List<String> findMarkedBackups() throws HostException {
        List<String> backups = filter(store.list(STORE, List.of()).backups(), name -> !name.endsWith(PARTIAL_SUFFIX));
        List<String> markers = backups.stream().map(name -> name + "/" + MARKER).toList();
        List<String> existing = pathsOf(store.list(STORE, markers).files());
        return filter(backups, name -> existing.contains(name + "/" + MARKER));
    }

    private String separate(String backup, CopyProgress progress) throws HostException {
        try {
            return store.separate(backup, progress);
        } catch (HostException e) {
            throw new HostException(e.getMessage() + " The backup is in " + store.describe(backup)
                    + ". Copy it with `cp -a` before you start a server on it.");
        }
    }

    private List<String> findChangedBlocks(String backup) throws HostException {
        List<StoredFile> files =
                store.list(backup, List.of(MARKER, DATA_DIRECTORY)).files();
        long takenAt = files.stream()
                .filter(file -> file.path().equals(MARKER))
                .findFirst()
                .orElseThrow(() -> new HostException(store.describe(backup) + " was changed meanwhile."))
                .modifiedEpochSecond();
        return pathsOf(filter(MessageBlocks.findLinkable(files), block -> block.modifiedEpochSecond() > takenAt));
    }

    private String describeCompletion(String location, List<String> changedBlocks) {
        if (changedBlocks.isEmpty()) {
            return Messages.format(
                    "The store backup of server `%s` is now independent of its store: %s", server, location);
        }
        return Messages.format("""
                The store backup of server `%s` in %s may lack messages. The server rewrote %s while [it was|they were]
                linked, as some versions do when they remove part of a block.""", server, location, changedBlocks);
    }

    private static List<StoredFile> without(List<StoredFile> files, List<StoredFile> excluded) {
        Set<StoredFile> excludedFiles = Set.copyOf(excluded);
        return filter(files, file -> !excludedFiles.contains(file));
    }

    private static List<String> pathsOf(List<StoredFile> files) {
        return files.stream().map(StoredFile::path).toList();
    }

    private static <T> List<T> filter(List<T> values, Predicate<T> condition) {
        return values.stream().filter(condition).toList();
    }
}
