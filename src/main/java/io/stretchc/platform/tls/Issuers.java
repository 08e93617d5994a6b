package io.stretchc.platform.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the certificate authorities on which a certificate depends. */
public final class Issuers {
    private Issuers() {}

    /**
     * Returns the chain of issuers among the candidates, up to a root. A bundle may also have authorities that are no
     * longer used, and several certificates for one key, of which the last to expire counts.
     */
    public static List<X509Certificate> of(X509Certificate certificate, Collection<X509Certificate> candidates) {
        var chain = new ArrayList<X509Certificate>();
        Optional<X509Certificate> issuer = findIssuer(certificate, candidates);
        while (issuer.isPresent() && !chain.contains(issuer.get())) {
            chain.add(issuer.get());
            issuer = findIssuer(issuer.get(), candidates);
        }
        return chain;
    }

    private static Optional<X509Certificate> findIssuer(
            X509Certificate certificate, Collection<X509Certificate> candidates) {
        return candidates.stream()
                .filter(candidate -> hasSigned(candidate, certificate))
                .max(Comparator.comparing(candidate -> candidate.getNotAfter().toInstant()));
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
