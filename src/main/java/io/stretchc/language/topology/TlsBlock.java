package io.stretchc.language.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings for one kind of connection. Files are given by their path on the server.
 *
 * @param certificates in the order of the topology; the first is presented unless another matches the requested name
 * @param listsCertificates whether they are declared as the list {@code certs}, which older versions do not have
 * @param caBundleFile the previous and the new CA of routes or gateways, for the stages between them
 */
public record TlsBlock(
        List<KeyPairFiles> certificates,
        boolean listsCertificates,
        @Nullable String caFile,
        @Nullable String caBundleFile,
        boolean verify,
        boolean verifyAndMap,
        @Nullable String timeout,
        boolean handshakeFirst,
        Setting.Block extra) {
    /** The files of a certificate and its private key. */
    public record KeyPairFiles(String certFile, String keyFile) {}

    public List<String> certFiles() {
        return certificates.stream().map(KeyPairFiles::certFile).toList();
    }

    /** Returns whether a server sends its greeting before the handshake, on the port for a kind of connection. */
    public static boolean greetsFirst(String kind, @Nullable TlsBlock tls) {
        return (kind.equals("client") || kind.equals("leaf")) && (tls == null || !tls.handshakeFirst());
    }

    /** Returns whether a route or gateway is admitted if its certificate names the host of a configured URL. */
    public boolean checksKnownUrls() {
        return Setting.Literal.TRUE.equals(extra.get("verify_cert_and_check_known_urls"));
    }
}
