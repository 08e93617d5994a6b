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
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String DEVICE = "stretchc-full";

    private static final String TRY = "mount -t tmpfs \"$3\" \"$1\" && umount \"$1\"";

    /** The store is copied over, and the disk then made as small as its content permits. */
    private static final String FILL = """
        set -e
        mkdir -p "$1"; rm -rf "$1.kept"; cp -a "$1" "$1.kept"
        mount -t tmpfs "$3" "$1"
        cp -a "$1.kept/." "$1/"; rm -rf "$1.kept"
        mount -o "remount,size=$(($(df --output=used -k "$1" | tail -1) + $2))k" "$1"
        """;

    private static final String FREE = """
        set -e
        rm -rf "$1.kept"; cp -a "$1" "$1.kept"
        umount "$1"
        rm -rf "$1"; mv "$1.kept" "$1"
        """;

    private SmallDisk() {}

    /** Returns whether this machine lets this process mount a disk. */
    static boolean possible() {
        try {
            Path somewhere = Files.createTempDirectory("stretchc");
            try {
                run(TRY, somewhere);
                return true;
            } finally {
                Files.delete(somewhere);
            }
        } catch (LocalServerException | IOException e) {
            return false;
        }
    }

    /** Moves a store to a small disk, unless it is on one. The server must not run. */
    static void fill(Path store) throws LocalServerException {
        if (!holds(store)) {
            run(FILL, store);
        }
    }

    /** Moves a store back to the disk of the lab, if it is on a small one. The server must not run. */
    static void free(Path store) throws LocalServerException {
        if (holds(store)) {
            run(FREE, store);
        }
    }

    private static boolean holds(Path store) {
        try {
            return Files.getFileStore(store).name().equals(DEVICE);
        } catch (IOException e) {
            return false; // there is no store
        }
    }

    private static void run(String script, Path store) throws LocalServerException {
        ProcessResult result =
                ProcessRunner.run(LIMIT, "sh", "-c", script, "sh", store.toString(), Integer.toString(FREE_KB), DEVICE);
        if (!result.ok()) {
            throw LocalServerException.unreachable("The store " + store + " cannot be moved to another disk ("
                    + result.reason() + "). Mounting a disk needs Linux and the right to mount, which root has.");
        }
    }
}
