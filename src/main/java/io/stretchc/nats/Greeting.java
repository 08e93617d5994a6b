package io.stretchc.nats;

import io.nats.client.api.ServerInfo;
import io.stretchc.cluster.observe.ClusterQuery.Doorkeeper;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The message that a server sends to every client before any login. It reveals servers that do not accept the
 * credentials, and servers behind one address that do not know each other.
 *
 * @param url the address that was asked
 * @param info null if no nats-server answered
 * @param verifies whether the server requires a client certificate
 * @param silence the reason why there is no greeting, in a few words
 */
public record Greeting(String url, @Nullable ServerInfo info, boolean verifies, String silence) {
    /** The reason for an answer that does not come from a nats-server. */
    static final String STRANGER = "the answer is not from a nats-server";

    /** The reason for a connection that was accepted but on which nothing was sent. */
    static final String QUIET = "the connection is accepted, but nothing is sent";

    /** The reason for an address from which nothing came, not even a refusal. */
    static final String LATE = "there is no answer in time";

    /** How long an address may take to accept a connection, and then to greet. */
    static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final int LONGEST = 64 * 1024;
    private static final Pattern VERIFIES = Pattern.compile("\"tls_verify\"\\s*:\\s*true");

    static Greeting none(String url, String silence) {
        return new Greeting(url, null, false, silence);
    }

    /** The greeting at one of the places that the name in an address stands for. */
    static Greeting at(String url, InetAddress place) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(place, ServerAddress.of(url).port()), (int) PATIENCE.toMillis());
            return listen(url, socket);
        } catch (SocketTimeoutException e) {
            return none(url, LATE);
        } catch (ConnectException e) {
            return none(url, "the connection was refused");
        } catch (NoRouteToHostException e) {
            return none(url, "there is no route to the host");
        } catch (IOException | CredentialsException | IllegalArgumentException e) {
            return none(url, "the connection broke");
        }
    }

    private static Greeting listen(String url, Socket socket) throws IOException {
        socket.setSoTimeout((int) PATIENCE.toMillis());
        try {
            return spoken(url, line(new BufferedInputStream(socket.getInputStream())));
        } catch (SocketTimeoutException e) {
            return none(url, QUIET);
        }
    }

    private static Greeting spoken(String url, String line) {
        if (!line.startsWith("INFO {")) {
            return none(url, line.isEmpty() ? "the connection broke" : STRANGER);
        }
        try {
            return new Greeting(
                    url, new ServerInfo(line), VERIFIES.matcher(line).find(), "");
        } catch (IllegalArgumentException e) {
            return none(url, STRANGER);
        }
    }

    /** The first line, or its beginning if the rest does not come. */
    private static String line(InputStream in) throws IOException {
        var line = new ByteArrayOutputStream();
        int b = in.read();
        while (b >= 0 && b != '\n' && line.size() < LONGEST) {
            line.write(b);
            b = in.read();
        }
        return line.toString(StandardCharsets.UTF_8).strip();
    }

    /** Who greeted, if a server did. */
    public Optional<Doorkeeper> speaker() {
        return Optional.ofNullable(info)
                .map(i -> new Doorkeeper(
                        text(i.getServerId()), text(i.getServerName()), text(i.getCluster()), text(i.getVersion())));
    }

    /** The address, without anything secret. */
    public String place() {
        return ServerAddress.shown(url);
    }

    /** Returns whether something accepts connections at the address, but sends nothing. */
    public boolean hangs() {
        return silence.equals(QUIET);
    }

    /** The addresses of other servers that it names to clients. */
    public List<String> others() {
        return info == null
                ? List.of()
                : info.getConnectURLs().stream()
                        .map(u -> u.contains("://") ? u : "nats://" + u)
                        .toList();
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value;
    }
}
