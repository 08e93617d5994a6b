package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/**
 * A NATS client without threads or buffers of its own. After {@link #flush}, it has every message that its server had
 * for it, so a test can tell without waiting that a message was not delivered.
 */
final class ProbeClient implements AutoCloseable {
    static final String PASSWORD = "stretch";
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final String INBOX = "response";

    /** A message. Its reply subject is empty if it has none. */
    record Delivery(String subscription, String subject, String reply, String payload) {}

    /**
     * How a client logs in.
     *
     * @param credentials the fields for its {@code CONNECT}
     * @param tls null for a plain connection
     * @param isHandshakeFirst whether TLS begins before the server's greeting
     */
    record Login(String credentials, @Nullable SSLContext tls, boolean isHandshakeFirst) {}

    private final int port;
    private final Login login;
    private final List<Delivery> received = new ArrayList<>();
    private Socket socket = new Socket();
    private BufferedReader in = new BufferedReader(Reader.nullReader());
    private boolean isConnected;

    ProbeClient(int port, String user) {
        this(port, new Login(credentials(user, PASSWORD), null, /* isHandshakeFirst= */ false));
    }

    ProbeClient(int port, Login login) {
        this.port = port;
        this.login = login;
    }

    static String credentials(String user, String password) {
        return "\"user\":\"%s\",\"pass\":\"%s\"".formatted(user, password);
    }

    boolean isOpen() throws IOException {
        flush();
        return isConnected;
    }

    private void startReading(@Nullable SSLContext tls) throws IOException {
        if (tls != null) {
            socket = tls.getSocketFactory().createSocket(socket, "localhost", port, /* autoClose= */ true);
        }
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    /** Connects unless the connection is still open, and returns whether the server accepts the user. */
    boolean ensureConnected() throws IOException {
        flush();
        if (!isConnected) {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            startReading(login.isHandshakeFirst() ? login.tls() : null);
            isConnected = in.readLine() != null;
            if (login.tls() != null && !login.isHandshakeFirst()) {
                startReading(login.tls());
            }
            send("CONNECT {\"verbose\":false,%s}".formatted(login.credentials()));
            flush();
        }
        return isConnected;
    }

    /** The subject is also the id of the subscription, so the server keeps one that it already has. */
    void subscribe(String subject) throws IOException {
        send("SUB " + subject + " " + subject);
    }

    void publish(String subject, String reply, String payload) throws IOException {
        send("PUB %s %s %s\r\n%s".formatted(subject, reply, payload.length(), payload));
    }

    /** Sends a request to the JetStream API, and waits for the response. */
    JsonNode request(String subject, String payload) throws IOException {
        subscribe(INBOX);
        publish(subject, INBOX, payload);
        List<Delivery> replies = poll().until(
                        () -> {
                            flush();
                            return take(INBOX);
                        },
                        arrived -> !arrived.isEmpty());
        return SystemView.parseJson(replies.get(0).payload());
    }

    /** Waits in the calling thread, for something that takes about a round trip. */
    static ConditionFactory poll() {
        return await().pollInSameThread().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2));
    }

    void flush() throws IOException {
        send("PING");
        while (isConnected) {
            String[] words = readLine().split(" ", -1);
            switch (words[0]) {
                case "PONG" -> {
                    return;
                }
                case "PING" -> send("PONG");
                case "MSG" ->
                    received.add(new Delivery(words[2], words[1], words.length > 4 ? words[3] : "", readLine()));
                default -> {} // The effect of a permission error is a missing message.
            }
        }
    }

    /** Removes and returns the messages of a subscription that have arrived. */
    List<Delivery> take(String subscription) {
        List<Delivery> taken = received.stream()
                .filter(message -> message.subscription().equals(subscription))
                .toList();
        received.removeAll(taken);
        return taken;
    }

    private String readLine() throws IOException {
        try {
            String line = in.readLine();
            if (line != null) {
                return line;
            }
        } catch (SocketException e) {
            // The server has reset the connection of a user that it rejects.
        }
        close();
        return "";
    }

    private void send(String command) throws IOException {
        try {
            if (isConnected) {
                socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
            }
        } catch (SocketException e) {
            close();
        }
    }

    @Override
    public void close() throws IOException {
        isConnected = false;
        received.clear();
        socket.close();
    }
}
