package io.stretchc.real;

import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A loopback proxy that limits the bytes from a server to its clients. */
final class ThrottledLink implements AutoCloseable {
    private static final int CHUNK_BYTES = 8 * 1024;
    private static final int TICK_MILLIS = 50;

    private final ServerSocket listener;
    private final int target;
    private final int maxBytesPerConnection;
    private final Semaphore chunkPermits = new Semaphore(0);
    private final ScheduledExecutorService refill;
    private final AtomicInteger connections = new AtomicInteger();

    private ThrottledLink(int port, int target, int maxBytesPerConnection, int chunksPerTick) throws IOException {
        this.listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        this.target = target;
        this.maxBytesPerConnection = maxBytesPerConnection;
        this.refill = Threads.scheduledPool("link", 1);
        Future<?> unused =
                refill.scheduleAtFixedRate(() -> refill(chunksPerTick), 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
        Threads.start("link", this::accept);
    }

    /** Grants the chunks of one tick. Unused ones do not carry over. */
    private void refill(int chunksPerTick) {
        chunkPermits.drainPermits();
        chunkPermits.release(chunksPerTick);
    }

    /** Creates a link that carries this many chunks per tick; one chunk per tick is 160 KB a second. */
    static ThrottledLink slow(int port, int target, int chunksPerTick) throws IOException {
        return new ThrottledLink(port, target, Integer.MAX_VALUE, chunksPerTick);
    }

    /** Creates a link that closes each connection after this many bytes from the server. */
    static ThrottledLink breaking(int port, int target, int maxBytesPerConnection) throws IOException {
        return new ThrottledLink(port, target, maxBytesPerConnection, 1000);
    }

    int connections() {
        return connections.get();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                var server = new Socket();
                server.setReceiveBufferSize(CHUNK_BYTES * 2);
                server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target));
                connections.incrementAndGet();
                Threads.start("link up", () -> forward(client, server, Direction.TO_SERVER));
                Threads.start("link down", () -> forward(server, client, Direction.TO_CLIENT));
            } catch (IOException e) {
                return; // The link was closed.
            }
        }
    }

    private void forward(Socket from, Socket to, Direction direction) {
        try (from;
                to;
                InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream()) {
            var chunk = new byte[CHUNK_BYTES];
            long passed = 0;
            for (int length = in.read(chunk); length >= 0 && passed <= maxBytesPerConnection; length = in.read(chunk)) {
                if (direction == Direction.TO_CLIENT) {
                    chunkPermits.acquire();
                    passed += length;
                }
                out.write(chunk, 0, length);
            }
        } catch (IOException e) {
            // One side has closed the connection.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        refill.shutdownNow();
        listener.close();
    }

    private enum Direction {
        TO_SERVER,
        TO_CLIENT
    }
}
