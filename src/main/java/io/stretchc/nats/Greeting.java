package io.stretchc.nats;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.api.ServerInfo;
import io.stretchc.cluster.observe.ClusterQuery.Doorkeeper;
import io.stretchc.platform.json.JsonText;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The INFO message that a server sends to every client before authentication, or the reason why none arrived. Greetings
 * reveal servers that reject our credentials, and servers behind one address that do not know each other.
 *
 * @param info null if no nats-server responded
 * @param requiresClientCertificate whether the server requires a client certificate
 * @param failure null if a nats-server responded
 * @param gatewayAddresses the gateway addresses of the server's cluster, which only a gateway listener announces
 */
public record Greeting(
        String url,
        @Nullable ServerInfo info,
        boolean requiresClientCertificate,
        @Nullable Failure failure,
        List<String> gatewayAddresses) {
    /** The timeout for accepting the connection, and again for sending the greeting. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final int MAX_LINE_BYTES = 64 * 1024;
    private static final String INFO = "INFO ";

    /** Why an address sent no greeting. */
    public enum Failure {
        INVALID_ADDRESS("invalid URL"),
        UNKNOWN_HOST("unknown host"),
        NO_ROUTE("no route to host"),
        /** Nothing has come back so far, not even a refusal. */
        TIMED_OUT("connection timed out"),
        REFUSED("connection refused"),
        BROKEN("connection lost"),
        /** The server may be suspended, or may expect the TLS handshake first. */
        NOTHING_SENT("connected, but the server sent no INFO"),
        NOT_NATS("not a nats-server");

        private final String description;

        Failure(String description) {
            this.description = description;
        }
    }

    static Greeting failed(String url, Failure failure) {
        return new Greeting(url, null, /* requiresClientCertificate= */ false, failure, List.of());
    }

    /** Describes the failure in a few words; empty if there is none. */
    public String describeFailure() {
        return failure == null ? "" : failure.description;
    }

    /** Returns whether the server announces no peer, although another server of its cluster does. */
    boolean seemsCutOffFrom(List<Greeting> others) {
        return !announcesPeers()
                && others.stream()
                        .anyMatch(other ->
                                other.announcesPeers() && other.clusterName().equals(clusterName()));
    }

    /** A server with routes announces its own client address beside those of its peers. */
    private boolean announcesPeers() {
        return info != null && info.getConnectURLs().size() > 1;
    }

    private Optional<String> clusterName() {
        return Optional.ofNullable(info).map(ServerInfo::getCluster);
    }

    /** Connects to one of the IP addresses of a URL's host, and reads the greeting. */
    static Greeting fetch(String url, InetSocketAddress address) {
        try (var socket = new Socket()) {
            socket.connect(address, (int) TIMEOUT.toMillis());
            return receive(url, socket);
        } catch (SocketTimeoutException e) {
            return failed(url, Failure.TIMED_OUT);
        } catch (ConnectException e) {
            return failed(url, Failure.REFUSED);
        } catch (NoRouteToHostException e) {
            return failed(url, Failure.NO_ROUTE);
        } catch (IOException e) {
            return failed(url, Failure.BROKEN);
        }
    }

    private static Greeting receive(String url, Socket socket) throws IOException {
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        try {
            return parse(url, readLine(new BufferedInputStream(socket.getInputStream())));
        } catch (SocketTimeoutException e) {
            return failed(url, Failure.NOTHING_SENT);
        }
    }

    private static Greeting parse(String url, String line) {
        if (!line.startsWith(INFO + "{")) {
            return failed(url, line.isEmpty() ? Failure.BROKEN : Failure.NOT_NATS);
        }
        try {
            // The library's ServerInfo exposes neither tls_verify nor gateway_urls.
            JsonNode fields = JsonText.parseOrMissing(line.substring(INFO.length()));
            return new Greeting(
                    url,
                    new ServerInfo(line),
                    fields.path("tls_verify").asBoolean(),
                    null,
                    JsonText.texts(fields.path("gateway_urls")));
        } catch (IllegalArgumentException e) {
            return failed(url, Failure.NOT_NATS);
        }
    }

    /** Reads the first line, or as much of it as arrives within the size limit. */
    static String readLine(InputStream in) throws IOException {
        var line = new ByteArrayOutputStream();
        int next = in.read();
        while (next >= 0 && next != '\n' && line.size() < MAX_LINE_BYTES) {
            line.write(next);
            next = in.read();
        }
        return line.toString(StandardCharsets.UTF_8).strip();
    }

    /** Returns the identity of the server, if one responded. */
    public Optional<Doorkeeper> server() {
        return Optional.ofNullable(info)
                .map(i -> new Doorkeeper(
                        orEmpty(i.getServerId()),
                        orEmpty(i.getServerName()),
                        orEmpty(i.getCluster()),
                        orEmpty(i.getVersion())));
    }

    /** Returns the URL without credentials. */
    public String displayUrl() {
        return ServerAddress.forDisplay(url);
    }

    /** Returns whether the host has responded at all, if only to refuse the connection. */
    public boolean hasReachedHost() {
        return info != null || isHanging() || failure == Failure.REFUSED;
    }

    /** Returns whether something accepts connections at the address, but sends nothing. */
    public boolean isHanging() {
        return failure == Failure.NOTHING_SENT;
    }

    /** Returns the URLs of the other servers that this one announces to clients. */
    public List<String> announcedUrls() {
        return info == null
                ? List.of()
                : info.getConnectURLs().stream()
                        .map(u -> u.contains("://") ? u : "nats://" + u)
                        .toList();
    }

    private static String orEmpty(@Nullable String value) {
        return value == null ? "" : value;
    }
}
