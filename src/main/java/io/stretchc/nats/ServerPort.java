package io.stretchc.nats;

import io.nats.client.Options;
import io.nats.client.impl.SocketDataPort;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A socket that verifies the host name of a server's certificate, which the client library does not do. It is public
 * because the library instantiates it by name.
 */
public final class ServerPort extends SocketDataPort {
    private @Nullable Servers servers;
    private @Nullable Socket plain;

    @Override
    public void afterConstruct(Options options) {
        servers = (Servers) options.getServerPool();
    }

    /** Performs the TLS handshake, and fails before any credentials are sent if the certificate is for another host. */
    @Override
    public void upgradeToSecure() throws IOException {
        plain = socket;
        List<String> names = servers == null ? List.of(host) : servers.names(host.replaceAll("^\\[|\\]$", ""));
        host = names.get(0);
        super.upgradeToSecure();
        if (!(socket instanceof SSLSocket secured)) {
            throw new SSLException("the handshake did not end in time");
        }
        var theirs = CertificateNames.of((X509Certificate) secured.getSession().getPeerCertificates()[0]);
        if (names.stream().noneMatch(theirs::include)) {
            throw new SSLPeerUnverifiedException(theirs.refusal(names));
        }
    }

    /** Shuts down the underlying socket, so that closing a TLS connection does not wait for the server. */
    @Override
    public void shutdownInput() throws IOException {
        if (plain == null) {
            super.shutdownInput();
        } else {
            plain.shutdownInput();
        }
    }
}
