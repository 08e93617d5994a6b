package io.stretchc.application.apply;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.run.SafetyCopies;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.ByteSizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link SafetyCopies} of one cluster in this user's state directory, where {@code apply}, {@code plan} and {@code verify}
 * find them. Each stream has a directory with its {@link SavedStream}, and with its backup unless that is elsewhere.
 */
public final class SafetyCopyDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(SafetyCopyDirectory.class);
    private static final String RECORD = "saved.json";

    /** Marks a copy that the user has been told to restore. The stream must be deleted for that. */
    private static final String NEEDED = "needed";

    private final Path root;
    private final String restoreArguments;
    private final Map<StreamId, SavedStream> saved = new ConcurrentHashMap<>();
    private final Set<StreamId> savedInThisRun = ConcurrentHashMap.newKeySet();

    /** Reads the records. Without a state directory, they are kept beside the topology. */
    public SafetyCopyDirectory(Console console, Connection connection, LiveTopology topology, Path topologyFile) {
        this(
                Directories.findState(console.environment())
                        .orElseGet(() -> topologyFile.resolveSibling(".stretchc"))
                        .resolve("safety-copies")
                        .resolve(StateKey.ofCluster(topology, topologyFile))
                        .toAbsolutePath(),
                " --topology " + DisplayedArgument.quote(topologyFile.toString()) + connection.toArguments());
    }

    SafetyCopyDirectory(Path root, String restoreArguments) {
        this.root = root;
        this.restoreArguments = restoreArguments;
        for (Path directory : Directories.list(root)) {
            try {
                SavedStream.parse(Files.readString(directory.resolve(RECORD)))
                        .ifPresent(stream -> saved.put(stream.id(), stream));
            } catch (IOException e) {
                LOG.debug("{} has no record, so its stream was not changed", directory);
            }
        }
    }

    Path directoryOf(StreamId stream) {
        return root.resolve(StateKey.of(stream.account(), stream.name()));
    }

    Path backupOf(StreamId stream) {
        return directoryOf(stream).resolve("backup");
    }

    /** Returns why so many bytes cannot be saved, as a clause. Creates nothing. */
    Optional<String> findObstacle(long bytes) {
        Path existing = root;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        String unwritable = "cannot write to " + Messages.quote(root);
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            return Optional.of(unwritable);
        }
        try {
            return Files.getFileStore(existing).getUsableSpace() < bytes
                    ? Optional.of(Messages.format("`%s` has no room for %s", root, ByteSizes.format(bytes)))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.of(unwritable);
        }
    }

    List<StreamId> streams() {
        return saved.keySet().stream().sorted().toList();
    }

    Optional<SavedStream> find(StreamId stream) {
        return Optional.ofNullable(saved.get(stream));
    }

    /** If the record cannot be written, it still holds for this run. */
    void add(SavedStream stream) throws IOException {
        saved.put(stream.id(), stream);
        savedInThisRun.add(stream.id());
        Path directory = directoryOf(stream.id());
        Files.createDirectories(directory, OwnerOnly.directory());
        AtomicFile.write(directory.resolve(RECORD), stream.toJson());
    }

    /** Drops the record of a stream that is intact, replaced or deleted. Returns a warning if its backup is kept. */
    Optional<String> release(StreamId id, ClusterSnapshot snapshot) {
        SavedStream copy = saved.get(id);
        if (copy == null) {
            return Optional.empty();
        }
        StreamState stream = id.in(snapshot).orElse(null);
        if (stream != null) {
            return copy.isReplacedBy(stream) || copy.isIntactIn(snapshot) ? release(copy, stream) : Optional.empty();
        }
        if (!isDeleted(id, snapshot) || Files.exists(directoryOf(id).resolve(NEEDED))) {
            return Optional.empty();
        }
        if (!savedInThisRun.contains(id)) {
            return setAside(copy); // Its server may have been lost since.
        }
        delete(id);
        return Optional.empty();
    }

    /** Like {@link #release(StreamId, ClusterSnapshot)}, for a stream that is known not to be emptied. */
    Optional<String> release(SavedStream copy, StreamState stream) {
        if (!savedInThisRun.contains(copy.id())
                || Files.exists(directoryOf(copy.id()).resolve(NEEDED))) {
            if (copy.isReplacedBy(stream) || copy.isOutgrownBy(stream)) {
                return setAside(copy);
            }
        }
        delete(copy.id());
        return Optional.empty();
    }

    /** A stream can also be missing because its server has not answered. */
    private static boolean isDeleted(StreamId id, ClusterSnapshot snapshot) {
        MetaGroup meta = snapshot.meta();
        return !snapshot.knowsStream(id.account(), id.name())
                && meta.live().leader() != null
                && snapshot.hasAllStreamReports()
                && !snapshot.hasGap(Gap.Kind.SERVER)
                && snapshot.voters().size() >= meta.size();
    }

    /** Moves a backup to where no run replaces or deletes it. */
    private Optional<String> setAside(SavedStream copy) {
        Path backup = backupOf(copy.id());
        if (!Files.exists(backup)) {
            delete(copy.id());
            return Optional.empty();
        }
        try {
            backup = Files.move(backup, Files.createTempDirectory(root, "kept-").resolve("backup"));
            delete(copy.id());
        } catch (IOException e) {
            LOG.debug("Cannot move the safety copy of {}; the next run tries again", copy.id());
        }
        return Optional.of(Messages.format(
                "Warning: The safety copy of stream `%s` is kept in `%s`. The stream has none of its messages now, and it is"
                        + " unknown whether clients have removed them. If they have, delete the copy.",
                copy.id(), backup));
    }

    void delete(StreamId stream) {
        saved.remove(stream);
        try {
            AtomicFile.delete(directoryOf(stream));
        } catch (IOException e) {
            LOG.debug("Cannot delete the safety copy of {}; the next run tries again", stream);
        }
    }

    /** Describes each saved stream that has been emptied since, with the way to restore it. */
    public SortedMap<StreamId, String> findEmptied(ClusterSnapshot snapshot) {
        var emptied = new TreeMap<StreamId, String>();
        saved.values().stream()
                .filter(stream -> stream.isEmptiedIn(snapshot))
                .forEach(stream -> emptied.put(stream.id(), reportLoss(stream, snapshot)));
        return emptied;
    }

    /** Returns the error for a command that must not go on while a stream is emptied. */
    public Optional<String> findRefusal(ClusterSnapshot snapshot) {
        Collection<String> losses = findEmptied(snapshot).values();
        return losses.isEmpty()
                ? Optional.empty()
                : Optional.of(Messages.format("%s [stream has|streams have] been emptied", losses.size()) + "\n\n"
                        + String.join("\n\n", losses));
    }

    /** Describes the loss, and keeps the copy from being deleted with its stream. */
    String reportLoss(SavedStream stream, ClusterSnapshot snapshot) {
        try {
            Files.writeString(directoryOf(stream.id()).resolve(NEEDED), "");
        } catch (IOException e) {
            LOG.debug("Cannot mark the safety copy of {}", stream.id());
        }
        return Messages.format(
                        "Stream `%s` has lost its messages up to sequence %s: an empty replica became its leader when it"
                                + " was moved or scaled up. ",
                        stream.id(), stream.lastSequence())
                + describeRestore(stream, snapshot) + " To go on without these messages, run `rm -r "
                + quote(directoryOf(stream.id()))
                + "`.";
    }

    private String describeRestore(SavedStream stream, ClusterSnapshot snapshot) {
        String restore = "save what clients have published since with `stretchc backup`, delete the stream with `"
                + CliCommands.forOwner("rm", List.of(), stream.id().name()) + "`, and run `stretchc restore-stream ";
        if (stream.backup() != null) {
            return "To restore them, " + restore + DisplayedArgument.quote(stream.backup()) + restoreArguments + "`.";
        }
        if (stream.store() != null) {
            return Messages.format(
                            "To restore them, run `stretchc salvage STORE --account %s --stream %s --server-version %s --out salvaged`,"
                                    + " where STORE is the unpacked store backup of `%s`. Then ",
                            DisplayedArgument.quote(stream.id().account()),
                            DisplayedArgument.quote(stream.id().name()),
                            snapshot.oldestVersion().map(String::valueOf).orElse("VERSION"),
                            stream.store())
                    + restore + "salvaged" + restoreArguments + "`.";
        }
        return "It could not be saved before.";
    }

    private static String quote(Path path) {
        return DisplayedArgument.quote(path.toString());
    }
}
