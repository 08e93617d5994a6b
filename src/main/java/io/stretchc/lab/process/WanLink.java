package io.stretchc.lab.process;

import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.platform.process.ProcessResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A simulated long-distance link between the bridges of two sites. The kernel delays its packets if it has netem;
 * otherwise two VDE processes forward them.
 *
 * @param name the prefix of its two network interfaces, whose names end in {@code a} and {@code b}
 */
record WanLink(String name) {
    /** The queues hold more than a second of a lab's traffic, so that only the configured loss drops packets. */
    private static final String QUEUE_PACKETS = "100000";

    private static final String QUEUE_BYTES = "64000000";

    /** Creates the link, unless it exists. */
    void create(String bridge, String otherBridge, WanProfile distance) throws LocalServerException {
        if (Namespaces.hasLink(name + "a") && Namespaces.hasLink(name + "b")) {
            return;
        }
        killVdeProcesses(name);
        if (!tryCreateWithNetem(distance)) {
            createWithVde(distance);
        }
        Namespaces.attachIsolated(name + "a", bridge);
        Namespaces.attachIsolated(name + "b", otherBridge);
    }

    private boolean tryCreateWithNetem(WanProfile distance) throws LocalServerException {
        Namespaces.runOrFail("ip link add %s type veth peer name %s", name + "a", name + "b");
        for (String end : List.of(name + "a", name + "b")) {
            ProcessResult netem = Namespaces.run(
                    "tc qdisc add dev %s root handle 1: netem limit %s delay %sms %sms loss %s%%",
                    end,
                    QUEUE_PACKETS,
                    distance.delay().toMillis(),
                    distance.jitter().toMillis(),
                    distance.lossText());
            // With jitter, netem reorders packets unless it has a FIFO queue.
            if (!netem.isSuccess()
                    || !Namespaces.run("tc qdisc add dev %s parent 1:1 pfifo limit %s", end, QUEUE_PACKETS)
                            .isSuccess()) {
                Namespaces.runOrFail("ip link del %s", name + "a");
                return false;
            }
        }
        return true;
    }

    private void createWithVde(WanProfile distance) throws LocalServerException {
        Path directory;
        try {
            directory = Files.createTempDirectory("stretchc");
        } catch (IOException e) {
            throw LocalServerException.unreachable(
                    "cannot create a temporary directory\n\nCheck the free space and the permissions of "
                            + System.getProperty("java.io.tmpdir") + ".");
        }
        try {
            String socket = directory.resolve("s").toString();
            String delay = distance.delay().toMillis() + "+" + distance.jitter().toMillis();
            String loss = distance.lossText();
            startVdeProcess("vde_switch --daemon --hub --tap %s --sock %s", name + "a", socket);
            startVdeProcess(
                    "wirefilter --daemon -v %s:tap://%s -d %s -l %s -c %s",
                    socket, name + "b", delay, loss, QUEUE_BYTES);
        } finally {
            LabHome.delete(directory); // The socket is not needed once the processes are connected.
        }
    }

    private static void startVdeProcess(String command, Object... values) throws LocalServerException {
        ProcessResult result = Namespaces.run(command, values);
        if (!result.isSuccess()) {
            throw LocalServerException.refused("cannot simulate latency or packet loss between sites\n\n"
                    + "The kernel has no netem, and the fallback `"
                    + command.split(" ", 2)[0] + "` did not start: " + result.failureReason()
                    + "\n\nInstall the Debian packages vde-switch and vde-wirefilter.");
        }
    }

    /** Kills the VDE processes of the links with this name prefix, which also removes their interfaces. */
    static void killVdeProcesses(String namePrefix) {
        Processes.kill(command -> isVde(command.get(0))
                && command.stream()
                        .anyMatch(argument ->
                                argument.startsWith(namePrefix) || argument.contains(":tap://" + namePrefix)));
    }

    private static boolean isVde(String executable) {
        return executable.endsWith("/vde_switch") || executable.endsWith("/wirefilter");
    }
}
