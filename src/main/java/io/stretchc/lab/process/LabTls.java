package io.stretchc.lab.process;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.platform.system.InputFile;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/**
 * Decides which TLS settings a lab keeps: only those of routes and of the gateways of a super-cluster, and only if their certificates are on this machine and
 * valid for the lab's addresses.
 */
final class LabTls {
    private static final int MAX_CERTIFICATE_BYTES = 1024 * 1024;

    private LabTls() {}

    static Tls retained(ClusterModel cluster, List<ServerModel> servers, Function<ServerModel, String> address) {
        var kept = new LinkedHashMap<String, TlsBlock>();
        for (String kind : cluster.isSuperCluster() ? List.of("cluster", "gateway") : List.of("cluster")) {
            TlsBlock block = cluster.tls().forKind(kind);
            if (block != null && servers.stream().allMatch(server -> isUsable(block, server, address.apply(server)))) {
                kept.put(kind, block);
            }
        }
        return new Tls(kept);
    }

    private static boolean isUsable(TlsBlock block, ServerModel server, String address) {
        return block.certFiles().stream().allMatch(file -> isValidFor(server.expandPlaceholders(file), address));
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
