package io.stretchc.real;

import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A client of the stream ORDERS that runs on the operator's machine: {@code write|read HOST...}. Both modes print a
 * line {@code SEQUENCE ID} for each message that the cluster has acknowledged, or holds.
 */
@SuppressWarnings("SystemOut") // the test reads the output of this program
final class OrdersClient {
    /** Starts a line with the time between two acknowledgements, if that was more than a second. */
    static final String PAUSE = "pause ";

    private static final Duration WRITE_INTERVAL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private OrdersClient() {}

    public static void main(String[] arguments) throws Exception {
        Path authority = Path.of("authority");
        boolean usesTls = Files.exists(authority);
        Options options = new Options.Builder()
                .servers(Stream.of(arguments)
                        .skip(1)
                        .map(host -> (usesTls ? "tls://" : "nats://") + host + ":4222")
                        .toArray(String[]::new))
                .userInfo("app", System.getenv("NATS_APP_PASSWORD"))
                .sslContext(usesTls ? new Certificates(authority).trustingContext() : null)
                .ignoreDiscoveredServers()
                .maxReconnects(-1)
                .reconnectWait(Duration.ofMillis(500))
                .pingInterval(Duration.ofSeconds(1))
                .errorListener(new ErrorListener() {})
                .build();
        Connection connection = Nats.connectReconnectOnConnect(options);
        if (arguments[0].equals("write")) {
            write(connection.jetStream(
                    JetStreamOptions.builder().requestTimeout(TIMEOUT).build()));
        } else {
            read(connection.jetStreamManagement());
        }
        connection.close();
    }

    private static void write(JetStream stream) {
        String writer = String.valueOf(ProcessHandle.current().pid());
        long lastAcknowledged = System.nanoTime();
        for (int number = 0; ; number++) {
            String id = writer + "-" + number;
            try {
                System.out.println(stream.publish("orders.new", id.getBytes(StandardCharsets.UTF_8))
                                .getSeqno() + " " + id);
                Duration pause = Duration.ofNanos(System.nanoTime() - lastAcknowledged);
                lastAcknowledged = System.nanoTime();
                if (pause.toSeconds() > 0) {
                    System.out.println(PAUSE + pause);
                }
            } catch (IOException | JetStreamApiException | IllegalStateException e) {
                // Not acknowledged, so it may be lost.
            }
            LockSupport.parkNanos(WRITE_INTERVAL.toNanos());
        }
    }

    private static void read(JetStreamManagement streams) throws IOException, JetStreamApiException {
        long last = streams.getStreamInfo("ORDERS").getStreamState().getLastSequence();
        for (long sequence = 1; sequence <= last; sequence++) {
            System.out.println(sequence + " "
                    + new String(streams.getMessage("ORDERS", sequence).getData(), StandardCharsets.UTF_8));
        }
    }
}
