package io.stretchc.application.apply;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.run.SafetyCopies;
import io.stretchc.recovery.steps.StreamId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private final Path root;
    private final String restoreArguments;
    private final Map<StreamId, SavedStream> saved = new ConcurrentHashMap<>();

    /** Reads the records. Without a state directory, they are kept beside the topology. */
    public SafetyCopyDirectory(Console console, Connection connection, LiveTopology topology, Path topologyFile) {
        root = Directories.findState(console.environment())
                .orElseGet(() -> topologyFile.resolveSibling(".stretchc"))
                .resolve("safety-copies")
                .resolve(StateKey.ofCluster(topology, topologyFile))
                .toAbsolutePath();
        restoreArguments = " --topology " + DisplayedArgument.quote(topologyFile.toString()) + connection.toArguments();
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

    Optional<SavedStream> find(StreamId stream) {
        return Optional.ofNullable(saved.get(stream));
    }

    void add(SavedStream stream) throws IOException {
        Path directory = directoryOf(stream.id());
        Files.createDirectories(directory, OwnerOnly.directory());
        AtomicFile.write(directory.resolve(RECORD), stream.toJson());
        saved.put(stream.id(), stream);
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
                .forEach(stream -> emptied.put(stream.id(), describeLoss(stream)));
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

    String describeLoss(SavedStream stream) {
        return Messages.format(
                        "Stream `%s` has lost its messages up to sequence %s: an empty replica became its leader when it"
                                + " was moved or scaled up. ",
                        stream.id(), stream.lastSequence())
                + describeRestore(stream) + " To go on without these messages, run `rm -r "
                + quote(directoryOf(stream.id()))
                + "`.";
    }

    private String describeRestore(SavedStream stream) {
        String restore = "save what clients have published since with `stretchc backup`, delete the stream with `"
                + CliCommands.forOwner("rm", List.of(), stream.id().name()) + "`, and run `stretchc restore-stream ";
        if (stream.backup() != null) {
            return "To restore them, " + restore + DisplayedArgument.quote(stream.backup()) + restoreArguments + "`.";
        }
        if (stream.store() != null) {
            return Messages.format(
                            "To restore them, extract the stream from the store backup of `%s` with `stretchc salvage --out"
                                    + " salvaged`. Then ",
                            stream.store())
                    + restore + "salvaged" + restoreArguments + "`.";
        }
        return "It could not be saved before.";
    }

    private static String quote(Path path) {
        return DisplayedArgument.quote(path.toString());
    }
}
