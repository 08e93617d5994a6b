package io.stretchc.real;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out from {@code /proc} which process has opened a connection on loopback. Linux only. */
final class SocketOwner {
    private static final int LOCAL_ADDRESS = 1;
    private static final int REMOTE_ADDRESS = 2;
    private static final int INODE = 9;

    private SocketOwner() {}

    /** Returns whether one of the processes has the other end of an accepted connection. */
    static boolean isAmong(Socket accepted, List<ProcessHandle> processes) {
        try (Stream<String> sockets = Files.lines(Path.of("/proc/net/tcp"))) {
            Set<String> links = sockets.map(line -> line.strip().split(" +", -1))
                    .filter(fields -> fields[LOCAL_ADDRESS].endsWith(":%04X".formatted(accepted.getPort()))
                            && fields[REMOTE_ADDRESS].endsWith(":%04X".formatted(accepted.getLocalPort())))
                    .map(fields -> "socket:[" + fields[INODE] + "]")
                    .collect(Collectors.toSet());
            return processes.stream().anyMatch(process -> hasOpen(process, links));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean hasOpen(ProcessHandle process, Set<String> links) {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", Long.toString(process.pid()), "fd"))) {
            return descriptors.map(SocketOwner::readTarget).anyMatch(links::contains);
        } catch (IOException e) {
            return false; // The process has ended.
        }
    }

    private static String readTarget(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return ""; // It has been closed.
        }
    }
}
