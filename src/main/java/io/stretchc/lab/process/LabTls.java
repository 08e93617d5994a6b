package io.stretchc.lab.process;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.platform.system.InputFile;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Decides which TLS settings a lab keeps: only those of routes, and only if their certificates are on this machine and
 * valid for the lab's addresses.
 */
final class LabTls {
    private static final int MAX_CERTIFICATE_BYTES = 1024 * 1024;

    private LabTls() {}

    static Tls retained(Tls tls, List<ServerModel> servers, Function<ServerModel, String> address) {
        TlsBlock routes = tls.forKind("cluster");
        boolean kept = routes != null
                && servers.stream()
                        .allMatch(s -> routes.certFiles().stream()
                                .allMatch(file -> isValidFor(s.expandPlaceholders(file), address.apply(s))));
        return kept ? new Tls(Map.of("cluster", routes)) : Tls.NONE;
    }

    private static boolean isValidFor(String file, String address) {
        try {
            Path path = InputFile.path(file);
            if (!path.isAbsolute()) {
                return false; // The path is relative to the working directory of the real server.
            }
            var certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(InputFile.read(path, MAX_CERTIFICATE_BYTES)));
            var names = certificate.getSubjectAlternativeNames();
            return names != null && names.stream().anyMatch(n -> address.equals(n.get(1)));
        } catch (InputFile.UnreadableException | CertificateException e) {
            return false;
        }
    }
}
