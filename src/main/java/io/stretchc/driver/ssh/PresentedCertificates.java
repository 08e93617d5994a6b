package io.stretchc.driver.ssh;

import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.tls.CertificateSummary;
import io.stretchc.platform.tls.HandshakeProbe;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;

/**
 * Compares the certificates that a server presents with those in its files. It connects from the server's own host,
 * since the other ports than that for clients need not be open to this machine.
 */
record PresentedCertificates(SshHosts hosts, CompiledServer server) {
    /** Before 2.10, a reload is a signal, and nothing reports its end. */
    private static final Duration RELOAD_TIME = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** A port, with the file of the certificate that it presents to a client that asks for no name. */
    record Listener(int port, boolean greetsFirst, String file) {}

    List<Listener> findListeners() {
        var listeners = new ArrayList<Listener>();
        server.model().ports().byPurpose().forEach((kind, port) -> {
            TlsBlock tls = hosts.cluster().tls().forKind(kind);
            if (tls != null) {
                listeners.add(new Listener(
                        port,
                        TlsBlock.greetsFirst(kind, tls),
                        server.model().expandPlaceholders(tls.certFiles().get(0))));
            }
        });
        return listeners;
    }

    /** Describes the other certificate that a port presents; empty if it presents that of its file. */
    Optional<String> findMismatch(Listener listener, HostReport host) throws HostException {
        List<CertificateSummary> expected = CertificateSummary.findAll(host.certificates(listener.file()));
        long deadline = hosts.clock().nanos() + RELOAD_TIME.toNanos();
        CertificateSummary presented = read(listener);
        while (expected.indexOf(presented) != 0) {
            if (hosts.clock().nanos() > deadline) {
                return Optional.of(Messages.format(
                                "Port %s does not present the certificate in `%s`, but this one:",
                                String.valueOf(listener.port()), listener.file())
                        + " " + Messages.sanitizeSentence(presented.describe()) + ".");
            }
            hosts.pause(POLL_INTERVAL);
            presented = read(listener);
        }
        return Optional.empty();
    }

    private CertificateSummary read(Listener listener) throws HostException {
        try {
            for (String protocol : HandshakeProbe.PROTOCOLS) {
                var probe = new HandshakeProbe(protocol);
                Optional<CertificateSummary> presented = probe.readResponse(exchange(listener, probe.createRequest()));
                if (presented.isPresent()) {
                    return presented.get();
                }
            }
        } catch (GeneralSecurityException | SSLException e) {
            // It is reported like a refused handshake.
        }
        throw new HostException(Messages.format(
                "The new certificate of the %s is installed, but not confirmed: port %s did not answer a TLS handshake.",
                server.location().describe(), String.valueOf(listener.port())));
    }

    private byte[] exchange(Listener listener, byte[] request) throws HostException {
        String address = Set.of("0.0.0.0", "::").contains(server.model().listen())
                ? "127.0.0.1"
                : server.model().listen();
        HostScript script = hosts.newScript()
                .call(
                        "exchange_bytes",
                        address,
                        listener.port(),
                        listener.greetsFirst(),
                        Base64.getEncoder().encodeToString(request));
        return Base64.getDecoder()
                .decode(ReportSection.parse(hosts.query(server.host(), script))
                        .getOrDefault("exchange", ReportSection.EMPTY)
                        .value("response"));
    }
}
