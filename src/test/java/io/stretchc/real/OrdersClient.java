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
 * A client of the stream ORDERS that runs on the operator's machine: {@code write|read|read=STREAM HOST...}. Both modes print a
 * line {@code SEQUENCE ID} for each message that the cluster has acknowledged, or holds.
 */
@SuppressWarnings("SystemOut") // the test reads the output of this program
final class OrdersClient {
    /** Starts a line with the time between two acknowledgements, if that was more than a second. */
    static final String PAUSE = "pause ";

    /** The variable with the password to which a writer switches once the servers reject its first one. */
    static final String NEXT_PASSWORD = "NATS_APP_NEXT_PASSWORD";

    private static final Duration WRITE_INTERVAL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private OrdersClient() {}

    public static void main(String[] arguments) throws Exception {
        Connection connection = connect(arguments, "NATS_APP_PASSWORD");
        if (arguments[0].equals("write")) {
            write(connection, 0);
            write(connect(arguments, NEXT_PASSWORD), 1);
        } else {
            read(
                    connection.jetStreamManagement(),
                    arguments[0].equals("read") ? "ORDERS" : arguments[0].substring("read=".length()));
        }
        connection.close();
    }

    private static Connection connect(String[] arguments, String passwordVariable) throws Exception {
        Path authority = Path.of("authority");
        boolean usesTls = Files.exists(authority);
        Options options = new Options.Builder()
                .servers(Stream.of(arguments)
                        .skip(1)
                        .map(host -> (usesTls ? "tls://" : "nats://") + host + ":4222")
                        .toArray(String[]::new))
                .userInfo("app", System.getenv(passwordVariable))
                .sslContext(usesTls ? new Certificates(authority).trustingContext() : null)
                .ignoreDiscoveredServers()
                .maxReconnects(-1)
                .reconnectWait(Duration.ofMillis(500))
                .pingInterval(Duration.ofSeconds(1))
                .errorListener(new ErrorListener() {})
                .build();
        return Nats.connectReconnectOnConnect(options);
    }

    /** Writes until the connection is closed. */
    private static void write(Connection connection, int round) throws IOException {
        JetStream stream = connection.jetStream(
                JetStreamOptions.builder().requestTimeout(TIMEOUT).build());
        String writer = String.valueOf(ProcessHandle.current().pid()) + round;
        long lastAcknowledged = System.nanoTime();
        for (int number = 0; connection.getStatus() != Connection.Status.CLOSED; number++) {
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

    private static void read(JetStreamManagement streams, String name) throws IOException, JetStreamApiException {
        long last = streams.getStreamInfo(name).getStreamState().getLastSequence();
        for (long sequence = 1; sequence <= last; sequence++) {
            System.out.println(sequence + " "
                    + new String(streams.getMessage(name, sequence).getData(), StandardCharsets.UTF_8));
        }
    }
}
