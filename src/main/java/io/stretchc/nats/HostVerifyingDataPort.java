package io.stretchc.nats;

import io.nats.client.Options;
import io.nats.client.impl.SocketDataPort;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.platform.tls.CertificateNames;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A socket that verifies the host name of a server's certificate, which the client library does not do. It is public
 * because the library instantiates it by name. The library reads it through a {@link ScanDeliveryFilter}.
 */
public final class HostVerifyingDataPort extends SocketDataPort {
    private @Nullable GreetedServerPool servers;
    private @Nullable Socket plainSocket;
    private @Nullable InputStream filteredInput;
    private @Nullable ScanDeliveryFilter filter;

    @Override
    public void afterConstruct(Options options) {
        servers = (GreetedServerPool) options.getServerPool();
    }

    /** Performs the TLS handshake, and fails before any credentials are sent if the certificate is for another host. */
    @Override
    public void upgradeToSecure() throws IOException {
        plainSocket = socket;
        List<String> names = servers == null
                ? List.of(host)
                : servers.acceptableNames(new HostPort(host.replaceAll("^\\[|\\]$", ""), port));
        host = names.get(0);
        super.upgradeToSecure();
        if (!(socket instanceof SSLSocket secured)) {
            throw new SSLException("the handshake timed out");
        }
        var certificateNames =
                CertificateNames.of((X509Certificate) secured.getSession().getPeerCertificates()[0]);
        if (names.stream().noneMatch(certificateNames::matchesHost)) {
            throw new SSLPeerUnverifiedException(certificateNames.describeMismatch(names));
        }
    }

    /** The TLS handshake replaces the input. A server sends nothing between its greeting and that handshake. */
    @Override
    public int read(byte[] destination, int offset, int length) throws IOException {
        if (filter == null || !in.equals(filteredInput)) {
            filteredInput = in;
            filter = new ScanDeliveryFilter(in);
        }
        return filter.read(destination, offset, length);
    }

    /** Shuts down the underlying socket, so that closing a TLS connection does not wait for the server. */
    @Override
    public void shutdownInput() throws IOException {
        if (plainSocket == null) {
            super.shutdownInput();
        } else {
            plainSocket.shutdownInput();
        }
    }
}
