package io.stretchc.lab.process;

import io.stretchc.driver.process.LocalServerException;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A disk of its own for the store of a server, with hardly any space left. A server that cannot write any more switches its
 * JetStream off, and the meta leader goes on counting it (2.10.27, 2.15.1). Needs Linux and the right to mount, which root
 * has.
 */
final class SmallDisk {
    private static final int FREE_KB = 300;
    private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(10);
    private static final String DEVICE_NAME = "stretchc-full";

    private static final String PROBE_SCRIPT = "mount -t tmpfs \"$3\" \"$1\" && umount \"$1\"";

    /** The store is copied over, and the disk then made as small as its content permits. */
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

    /** Returns whether this machine lets this process mount a disk. */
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
            return false; // there is no store
        }
    }

    private static void run(String script, Path store) throws LocalServerException {
        ProcessResult result = ProcessRunner.run(
                SCRIPT_TIMEOUT, "sh", "-c", script, "sh", store.toString(), Integer.toString(FREE_KB), DEVICE_NAME);
        if (!result.ok()) {
            throw LocalServerException.unreachable("The store " + store + " cannot be moved to another disk ("
                    + result.reason() + "). Mounting a disk needs Linux and the right to mount, which root has.");
        }
    }
}
