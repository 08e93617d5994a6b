package io.stretchc.driver.kubernetes;

import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.ShutdownHook;
import io.stretchc.platform.system.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Forwards a loopback port to the client port of each regular server. {@code kubectl port-forward} ends with its pod, so
 * it is started again on the same port until this object is closed.
 */
public final class PortForwards implements AutoCloseable {
    private static final Duration RESTART_DELAY = Duration.ofSeconds(1);

    /** A pod that is gone fails at once, and asking for it every second would load the API for nothing. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(3);

    /** How much longer than the first forward the others may take, since the API of a lost site does not respond. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

    private static final boolean CAN_LISTEN_ON_RESERVED_PORT = "Linux".equals(System.getProperty("os.name"));

    private final Map<String, String> environment;
    private final List<Socket> reservations = new ArrayList<>();
    private final Map<HostPort, Integer> localPorts = new HashMap<>();
    private final Set<Process> processes = ConcurrentHashMap.newKeySet();
    private final CountDownLatch anyListens = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CountDownLatch firstAttempts;
    private final ShutdownHook onExit = ShutdownHook.disconnecting(this::stopProcesses);

    private PortForwards(Map<String, String> environment, int servers) {
        this.environment = environment;
        this.firstAttempts = new CountDownLatch(servers);
    }

    /**
     * Starts the forwards, and waits until those that can work do.
     *
     * @param takenPorts the ports of all forwards of the command, which are free while their pods are down. This adds to it
     */
    public static PortForwards open(ResolvedTopology topology, Map<String, String> environment, Set<Integer> takenPorts)
            throws IOException {
        KubernetesSettings settings = topology.source().lifecycle().kubernetes();
        List<ServerModel> servers = topology.backbone().servers().stream()
                .filter(ServerModel::isDeclared)
                .toList();
        var forwards = new PortForwards(environment, servers.size());
        for (ServerModel server : servers) {
            int localPort = forwards.takeFreePort(takenPorts);
            forwards.localPorts.put(server.clientAddress(), localPort);
            List<String> command = KubectlProcess.locate(
                    settings.targetOf(server.declaredSite())
                            .kubectl(List.of(
                                    "port-forward",
                                    "--address=127.0.0.1",
                                    "pod/" + Workload.of(server).pod(),
                                    localPort + ":" + server.ports().client())),
                    environment);
            Threads.start("port-forward", () -> forwards.keepRunning(ProcessRunner.inOwnSession(command)));
        }
        forwards.awaitStart();
        return forwards;
    }

    /**
     * Clients reconnect to the same port, so kubectl cannot choose it. A socket that is bound, but does not listen, keeps
     * the kernel from giving the port to another process, also while the pod is down.
     */
    private int takeFreePort(Set<Integer> taken) throws IOException {
        while (true) {
            var socket = new Socket();
            reservations.add(socket);
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            int port = socket.getLocalPort();
            if (!CAN_LISTEN_ON_RESERVED_PORT) {
                socket.close();
            }
            if (taken.add(port)) {
                return port;
            }
        }
    }

    /** Returns the loopback port for the client address of each server. */
    public Map<HostPort, Integer> localPorts() {
        return Map.copyOf(localPorts);
    }

    private void awaitStart() {
        try {
            if (anyListens.await(Kubectl.READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                var unused = firstAttempts.await(GRACE_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void keepRunning(List<String> command) {
        Runnable onAttempted = this::countFirstAttempt;
        try {
            Duration delay;
            do {
                delay = runOnce(command, onAttempted) ? RESTART_DELAY : RETRY_DELAY;
                onAttempted = () -> {};
            } while (!closed.await(delay.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void countFirstAttempt() {
        firstAttempts.countDown();
        if (firstAttempts.getCount() == 0) {
            anyListens.countDown(); // There is nothing left to wait for.
        }
    }

    /** Runs kubectl until it ends, and returns whether it listened. Its first line of output says that it does. */
    private boolean runOnce(List<String> command, Runnable onAttempted) {
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            onAttempted.run();
            return false;
        }
        processes.add(process);
        boolean listens = false;
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            listens = closed.getCount() > 0 && output.readLine() != null;
            onAttempted.run();
            if (listens) {
                anyListens.countDown();
                var unused = output.transferTo(Writer.nullWriter());
            }
        } catch (IOException e) {
            // The process was ended.
        } finally {
            process.destroy();
            processes.remove(process);
        }
        return listens;
    }

    private void stopProcesses() {
        closed.countDown();
        processes.forEach(Process::destroy);
    }

    @Override
    public void close() {
        onExit.close();
        stopProcesses();
        for (Socket reservation : reservations) {
            try {
                reservation.close();
            } catch (IOException e) {
                // The port stays reserved until the command ends.
            }
        }
    }
}
