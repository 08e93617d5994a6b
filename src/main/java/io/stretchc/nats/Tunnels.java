package io.stretchc.nats;

import io.stretchc.compiler.resolve.HostPort;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;

/**
 * The loopback ports that lead to servers which this machine cannot reach directly. URLs keep the servers' own names,
 * so that certificates are verified against those.
 */
public record Tunnels(Map<HostPort, Integer> localPorts) {
    public static final Tunnels NONE = new Tunnels(Map.of());

    private static final String LOOPBACK = "127.0.0.1";

    /** Returns the URL to connect to: that of the server's tunnel, or else its own. */
    String urlFor(String url) throws CredentialsException {
        ServerAddress server = ServerAddress.parse(url);
        return find(server.host(), server.port())
                .map(tunnel -> (server.tls() ? "tls://" : "nats://") + LOOPBACK + ":" + tunnel.getPort())
                .orElse(url);
    }

    /** Returns the server to which a connection leads. */
    HostPort serverAt(HostPort connected) {
        return localPorts.entrySet().stream()
                .filter(tunnel -> connected.equals(new HostPort(LOOPBACK, tunnel.getValue())))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(connected);
    }

    @SuppressWarnings("AddressSelection") // the tunnels listen on this one address
    Optional<InetSocketAddress> find(String host, int port) {
        return Optional.ofNullable(localPorts.get(new HostPort(host, port)))
                .map(localPort -> new InetSocketAddress(LOOPBACK, localPort));
    }
}
