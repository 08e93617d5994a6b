package io.stretchc.application.session;

import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.codec.FileLimits;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.InputKind;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.text.Messages;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads and writes snapshot files. The name {@code -} stands for standard input or output. */
public final class SnapshotFile {
    private SnapshotFile() {}

    public static void write(ClusterSnapshot snapshot, @Nullable String name, Console console) throws IOException {
        var codec = new SnapshotCodec();
        if (name == null || name.equals("-")) {
            var text = new ByteArrayOutputStream();
            codec.write(snapshot, text);
            console.print(text.toString(StandardCharsets.UTF_8));
            console.out().flush();
            return;
        }
        Path file = InputFile.path(name);
        Path temporary = AtomicFile.createTemporary(AtomicFile.temporaryDirectoryFor(file), "snapshot");
        try {
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(temporary))) {
                codec.write(snapshot, out);
            }
            AtomicFile.move(temporary, file);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Reads a snapshot. An unusable file ends the command. */
    public static ClusterSnapshot read(String name, Console console) {
        console.showActivity("Reading the snapshot");
        return readWithFingerprint(name, console).snapshot();
    }

    /** Reads the snapshot of {@code --since}, and checks that it is of the topology's cluster; null for null. */
    public static @Nullable ClusterSnapshot readEarlier(
            @Nullable String name, Console console, ResolvedTopology topology) {
        ClusterSnapshot snapshot = name == null ? null : read(name, console);
        if (snapshot != null && !snapshot.cluster().equals(topology.backbone().name())) {
            throw new CommandExitException(
                    ExitCode.INVALID,
                    Messages.format("""
                            the --since snapshot is from cluster `%s`, but the topology describes `%s`

                            Pass a snapshot of the same cluster.""", snapshot.cluster(), topology.backbone().name()));
        }
        return snapshot;
    }

    /** Reads a snapshot and its fingerprint. An unusable file ends the command. */
    public static SnapshotCodec.Reading.Good readWithFingerprint(String name, Console console) {
        try (InputStream in =
                name.equals("-") ? console.in() : InputFile.open(InputFile.path(name), FileLimits.MAX_SNAPSHOT_BYTES)) {
            SnapshotCodec.Reading reading = new SnapshotCodec().read(in, FileLimits.MAX_SNAPSHOT_BYTES);
            if (reading instanceof SnapshotCodec.Reading.Good good) {
                return good;
            }
            FileArgument.rejectOtherKind(name, InputKind.SNAPSHOT);
            throw new CommandExitException(
                    ExitCode.INVALID,
                    "cannot use snapshot " + Messages.quote(name) + "\n\n"
                            + ((SnapshotCodec.Reading.Bad) reading).reason());
        } catch (IOException e) {
            throw new CommandExitException(
                    ExitCode.INVALID,
                    "cannot read snapshot " + Messages.quote(name) + ": " + e.getMessage()
                            + "\n\nCreate a snapshot with `stretchc observe -o FILE`.");
        }
    }
}
