package io.stretchc.platform.tls;

import io.stretchc.platform.hash.Sha256;
import java.security.MessageDigest;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * What a reviewer needs to know about a certificate. All of it is public.
 *
 * @param fingerprint the SHA-256 of its encoding, in hexadecimal
 */
public record CertificateSummary(String issuer, Instant expiry, String fingerprint) {
    public static CertificateSummary of(X509Certificate certificate) throws CertificateEncodingException {
        MessageDigest digest = Sha256.newDigest();
        digest.update(certificate.getEncoded());
        return new CertificateSummary(
                certificate.getIssuerX500Principal().getName(),
                certificate.getNotAfter().toInstant(),
                Sha256.hex(digest));
    }

    /** Returns the certificates in any text, in order. Keys and damaged blocks are left out. */
    public static List<CertificateSummary> findAll(String text) {
        return parseAll(text).stream()
                .flatMap(certificate -> summarize(certificate).stream())
                .toList();
    }

    /** Like {@link #findAll}, but returns the whole certificates. */
    public static List<X509Certificate> parseAll(String text) {
        return PemText.parse(text).blocksOf("CERTIFICATE").stream()
                .flatMap(block -> parse(block).stream())
                .toList();
    }

    private static Optional<X509Certificate> parse(PemObject block) {
        try {
            return Optional.of(PemText.toCertificate(block));
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    static Optional<CertificateSummary> summarize(X509Certificate certificate) {
        try {
            return Optional.of(of(certificate));
        } catch (CertificateEncodingException e) {
            return Optional.empty();
        }
    }

    public String describe() {
        return "issuer " + issuer + ", expires " + expiry + ", SHA-256 " + fingerprint;
    }
}
