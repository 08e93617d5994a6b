package io.stretchc.real;

import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A loopback proxy that delays the bytes of both directions and keeps their order. */
final class DelayedLink implements AutoCloseable {
    private final ServerSocket listener;
    private final InetSocketAddress target;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Duration oneWay;
    private final Predicate<Socket> isReachableFrom;
    private final ScheduledExecutorService delivery = Threads.scheduledPool("delayed link", 1);

    DelayedLink(int port, int target, Duration oneWay) throws IOException {
        this(port, new InetSocketAddress(InetAddress.getLoopbackAddress(), target), oneWay);
    }

    DelayedLink(int port, InetSocketAddress target, Duration oneWay) throws IOException {
        this(port, target, oneWay, client -> true);
    }

    /** Creates a proxy that closes the new connections of some clients. */
    DelayedLink(int port, InetSocketAddress target, Duration oneWay, Predicate<Socket> isReachableFrom)
            throws IOException {
        this.isReachableFrom = isReachableFrom;
        this.listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        this.target = target;
        this.oneWay = oneWay;
        Threads.start("delayed link", this::accept);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException e) {
                // the listener was closed, or the target is not up yet and the client tries again
            }
        }
    }

    private void connect(Socket client) throws IOException {
        if (!isReachableFrom.test(client)) {
            client.close();
            return;
        }
        try {
            var server = new Socket(target.getAddress(), target.getPort());
            sockets.add(client);
            sockets.add(server);
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Threads.start("delayed link up", () -> forward(client, server));
            Threads.start("delayed link down", () -> forward(server, client));
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    private void forward(Socket from, Socket to) {
        var buffer = new byte[64 * 1024];
        try {
            for (int length = from.getInputStream().read(buffer);
                    length >= 0;
                    length = from.getInputStream().read(buffer)) {
                byte[] bytes = Arrays.copyOf(buffer, length);
                runDelayed(() -> {
                    to.getOutputStream().write(bytes);
                    return bytes.length;
                });
            }
        } catch (IOException e) {
            // the connection broke, which closes the other side too
        }
        runDelayed(() -> {
            to.close();
            return 0;
        });
    }

    private void runDelayed(Callable<Integer> task) {
        try {
            Future<Integer> unused = delivery.schedule(task, oneWay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            // the link was closed
        }
    }

    /** Drops all bytes from now on, without ending the connections, as a cut cable does. */
    void cut() throws IOException {
        listener.close();
        delivery.shutdownNow();
    }

    @Override
    public void close() throws IOException {
        cut();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
