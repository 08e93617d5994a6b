package io.stretchc.platform.system;

import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Opens files that the user names. A pipe is read like a file, for {@code stretchc validate <(...)}. Directories and
 * devices are rejected before anything is read, since {@code /dev/zero} never ends.
 */
public final class InputFile {
    private static final int FORMAT_BITS = 0xf000;
    private static final int CHARACTER_DEVICE = 0x2000;
    private static final int BLOCK_DEVICE = 0x6000;

    private InputFile() {}

    /** A file cannot be read. The message is a clause that follows "cannot be read: ". */
    public static sealed class UnreadableException extends IOException {
        private UnreadableException(String reason) {
            super(reason);
        }

        /** Returns whether there is no such file. */
        public boolean isMissing() {
            return this instanceof MissingFileException;
        }

        public String reason() {
            return String.valueOf(getMessage());
        }
    }

    private static final class MissingFileException extends UnreadableException {
        MissingFileException() {
            super("no such file");
        }
    }

    public static InputStream open(String name) throws UnreadableException {
        return open(path(name));
    }

    /**
     * Opens a file, and fails at once if it is larger than a limit. The size of a pipe is unknown, so the caller must
     * still stop reading at the limit.
     *
     * @param maxBytes in bytes; a multiple of one megabyte
     */
    public static InputStream open(Path file, long maxBytes) throws UnreadableException {
        if (file.toFile().length() > maxBytes) {
            throw new UnreadableException(
                    "it is larger than the limit of " + Messages.formatNumber(maxBytes >> 20) + " MB");
        }
        return open(file);
    }

    public static InputStream open(Path file) throws UnreadableException {
        check(file);
        try {
            return Files.newInputStream(file);
        } catch (IOException e) {
            throw new UnreadableException("it cannot be opened; check its permissions");
        }
    }

    /**
     * Reads a file into memory, and fails if it is larger than the limit.
     *
     * @param maxBytes in bytes; a multiple of one megabyte
     */
    public static byte[] read(Path file, int maxBytes) throws UnreadableException {
        try (InputStream in = open(file)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw new UnreadableException("it is larger than " + (maxBytes >> 20) + " MB");
            }
            return bytes;
        } catch (UnreadableException e) {
            throw e;
        } catch (IOException e) {
            throw new UnreadableException("I/O error; check the disk");
        }
    }

    public static Path path(String name) throws UnreadableException {
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
            throw new UnreadableException("invalid path");
        }
    }

    /** Checks that this is a file or a pipe. */
    public static void check(Path file) throws UnreadableException {
        if (Files.isDirectory(file)) {
            throw new UnreadableException("it is a directory");
        }
        try {
            boolean hasUnixModes =
                    file.getFileSystem().supportedFileAttributeViews().contains("unix");
            int fileType = hasUnixModes && Files.getAttribute(file, "unix:mode") instanceof Integer mode
                    ? mode & FORMAT_BITS
                    : 0;
            if (fileType == CHARACTER_DEVICE || fileType == BLOCK_DEVICE) {
                throw new UnreadableException("it is a device, not a file");
            }
        } catch (NoSuchFileException e) {
            throw new MissingFileException();
        } catch (UnreadableException e) {
            throw e;
        } catch (IOException e) {
            throw new UnreadableException("it cannot be opened; check its permissions");
        }
    }

    /**
     * Checks that this is a regular file. For directories that others have filled, where links and pipes are not
     * trusted.
     */
    public static void checkRegularFile(Path file) throws UnreadableException {
        if (Files.isSymbolicLink(file)) {
            throw new UnreadableException("it is a symbolic link");
        }
        check(file);
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new UnreadableException("it is a pipe, not a file");
        }
    }
}
