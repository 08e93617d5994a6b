package io.stretchc.lab.process;

import io.stretchc.driver.process.LocalServerException;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Mounts an almost full tmpfs as the store of a server. A server that can no longer write disables JetStream, and the
 * meta leader continues to count it (2.10.27, 2.15.1). Needs Linux and the right to mount.
 *
 * <p>The scripts get the store as {@code $1}, the free space in KiB as {@code $2}, and the device name as {@code $3}.
 */
final class SmallDisk {
    private static final int FREE_KB = 300;
    private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(10);
    private static final String DEVICE_NAME = "stretchc-full";

    private static final String PROBE_SCRIPT = "mount -t tmpfs \"$3\" \"$1\" && umount \"$1\"";

    /** Copies the store to the tmpfs, and then shrinks that to its content plus the free space. */
    private static final String MOUNT_SCRIPT = """
        set -e
        mkdir -p "$1"; rm -rf "$1.kept"; cp -a "$1" "$1.kept"
        mount -t tmpfs "$3" "$1"
        cp -a "$1.kept/." "$1/"; rm -rf "$1.kept"
        mount -o "remount,size=$(($(df --output=used -k "$1" | tail -1) + $2))k" "$1"
        """;

    private static final String UNMOUNT_SCRIPT = """
        set -e
        rm -rf "$1.kept"; cp -a "$1" "$1.kept"
        umount "$1"
        rm -rf "$1"; mv "$1.kept" "$1"
        """;

    private SmallDisk() {}

    /** Returns whether this process may mount a file system. */
    static boolean canMount() {
        try {
            Path mountPoint = Files.createTempDirectory("stretchc");
            try {
                run(PROBE_SCRIPT, mountPoint);
                return true;
            } finally {
                Files.delete(mountPoint);
            }
        } catch (LocalServerException | IOException e) {
            return false;
        }
    }

    /** Moves a store to a small disk, unless it is on one. The server must not run. */
    static void mount(Path store) throws LocalServerException {
        if (!isMounted(store)) {
            run(MOUNT_SCRIPT, store);
        }
    }

    /** Moves a store back to the disk of the lab, if it is on a small one. The server must not run. */
    static void unmount(Path store) throws LocalServerException {
        if (isMounted(store)) {
            run(UNMOUNT_SCRIPT, store);
        }
    }

    private static boolean isMounted(Path store) {
        try {
            return Files.getFileStore(store).name().equals(DEVICE_NAME);
        } catch (IOException e) {
            return false; // The store does not exist.
        }
    }

    private static void run(String script, Path store) throws LocalServerException {
        ProcessResult result = ProcessRunner.run(
                SCRIPT_TIMEOUT, "sh", "-c", script, "sh", store.toString(), Integer.toString(FREE_KB), DEVICE_NAME);
        if (!result.isSuccess()) {
            throw LocalServerException.unreachable("cannot move the store " + store + " to another disk\n\nCause: "
                    + result.failureReason() + "\n\nMounting a disk needs Linux and root.");
        }
    }
}
