package io.stretchc.application.mirroring;

import io.stretchc.backups.manifest.DirectoryName;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import io.stretchc.platform.system.OwnerOnly;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.MessageArchive;
import io.stretchc.recovery.steps.StreamId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Writes messages to private files in the state directory, one on each line, as STREAM.MSG.GET returns them. */
record MessageFiles(Map<String, String> environment, String cluster) {
    /** A tenth of the file system stays free, or this much if that is less. */
    private static final long RESERVE_BYTES = 1L << 30;

    private static final int RESERVE_DIVISOR = 10;
    private static final int HASH_LENGTH = 16;

    /**
     * Returns the file when it is on disk. Its name depends on its content, so a repeated call needs no further room.
     *
     * @param messages at least one, in the order of their sequences
     */
    Path write(StreamId stream, List<RawMessage> messages) throws MessageArchive.Unwritable {
        Path directory = Directories.findState(environment)
                .orElseThrow(() -> new MessageArchive.Unwritable("neither STRETCHC_STATE nor HOME is set"))
                .resolve("removed-messages")
                .resolve(DirectoryName.encode(cluster))
                .resolve(DirectoryName.encode(stream.account()))
                .resolve(DirectoryName.encode(stream.name()));
        String text = messages.stream()
                .map(message -> JsonText.toLine(message.toJson()) + "\n")
                .collect(Collectors.joining());
        Path file = directory.resolve(messages.get(0).sequence() + "-"
                + messages.get(messages.size() - 1).sequence() + "-"
                + Sha256.hex(text).substring(0, HASH_LENGTH) + ".jsonl");
        try {
            createDurably(directory);
            if (!Files.exists(file)) {
                requireRoom(directory, text.length());
                writeDurably(directory, file, text);
            }
            AtomicFile.syncDirectory(directory);
            return file;
        } catch (IOException e) {
            throw new MessageArchive.Unwritable(
                    Messages.format("cannot write to %s (%s)", display(directory), describe(e)));
        }
    }

    private static void createDurably(Path directory) throws IOException {
        Path parent = directory.getParent();
        if (parent != null && !Files.isDirectory(directory)) {
            createDurably(parent);
            Files.createDirectories(directory, OwnerOnly.directory());
            AtomicFile.syncDirectory(parent);
        }
    }

    private static void requireRoom(Path directory, long bytes) throws IOException, MessageArchive.Unwritable {
        FileStore disk = Files.getFileStore(directory);
        if (disk.getUsableSpace() - bytes < Math.min(RESERVE_BYTES, disk.getTotalSpace() / RESERVE_DIVISOR)) {
            throw new MessageArchive.Unwritable(Messages.format("the disk of %s is almost full", display(directory)));
        }
    }

    private static void writeDurably(Path directory, Path file, String text) throws IOException {
        Path temporary = AtomicFile.createTemporary(directory, "messages");
        try {
            Files.writeString(temporary, text);
            try (FileChannel written = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            AtomicFile.replace(temporary, file);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** A quoted value would be shortened. */
    private static String display(Path directory) {
        return Messages.escapeControls(directory.toString());
    }

    private static String describe(IOException failure) {
        if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (failure instanceof FileAlreadyExistsException) {
            return "a part of that path is no directory";
        }
        String reason = failure instanceof FileSystemException ofFile ? ofFile.getReason() : failure.getMessage();
        return Objects.requireNonNullElse(reason, "the path is not usable");
    }
}
