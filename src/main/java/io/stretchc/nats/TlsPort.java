package io.stretchc.nats;

import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.platform.tls.HandshakeProbe;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A port on which a server uses TLS.
 *
 * @param greetsFirst whether the server sends its greeting before the handshake
 */
public record TlsPort(HostPort address, boolean greetsFirst, Tunnels tunnels) {
    private static final Logger LOG = LoggerFactory.getLogger(TlsPort.class);
    private static final int MAX_RESPONSE_BYTES = 256 * 1024;

    /**
     * Returns the certificates that the port presents; empty if it is closed to this machine. The handshake does not
     * complete, which the server logs as an error.
     */
    public List<X509Certificate> readCertificates() {
        try {
            for (String protocol : HandshakeProbe.PROTOCOLS) {
                var probe = new HandshakeProbe(protocol);
                List<X509Certificate> chain = probe.readChain(exchange(probe.createRequest()));
                if (!chain.isEmpty()) {
                    return chain;
                }
            }
        } catch (IOException | GeneralSecurityException e) {
            LOG.debug("No certificate from {}: {}", address, e.toString());
        }
        return List.of();
    }

    /** Returns whether the greeting at a client address shows a server with another id. */
    public static boolean leadsToOtherServer(HostPort clientAddress, String serverId, Tunnels tunnels) {
        return Greeting.fetch("nats://" + clientAddress, resolve(clientAddress, tunnels))
                .server()
                .filter(server -> !server.id().equals(serverId))
                .isPresent();
    }

    private byte[] exchange(byte[] request) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(resolve(address, tunnels), (int) Greeting.TIMEOUT.toMillis());
            socket.setSoTimeout((int) Greeting.TIMEOUT.toMillis());
            InputStream in = socket.getInputStream();
            if (greetsFirst) {
                Greeting.readLine(in);
            }
            socket.getOutputStream().write(request);
            return in.readNBytes(MAX_RESPONSE_BYTES);
        }
    }

    @SuppressWarnings("AddressSelection") // the host of one server
    private static InetSocketAddress resolve(HostPort address, Tunnels tunnels) {
        return tunnels.find(address.host(), address.port())
                .orElseGet(() -> new InetSocketAddress(address.host(), address.port()));
    }
}
