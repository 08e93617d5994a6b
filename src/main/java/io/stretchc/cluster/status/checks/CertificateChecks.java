package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV403;
import static io.stretchc.cluster.status.checks.FindingCollector.SERVERS;

import io.stretchc.cluster.snapshot.ObservedCertificate;
import io.stretchc.cluster.snapshot.ObservedCertificate.Source;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the expiry of TLS certificates: those that servers report, and those read from their ports and files. */
public final class CertificateChecks {
    /** Automatic renewal usually happens about this long before expiry, so it is only a warning. */
    private static final int WARNING_DAYS = 30;

    private static final int CRITICAL_DAYS = 7;

    private CertificateChecks() {}

    static void checkExpiry(CheckContext context, FindingCollector findings) {
        reportExpiring(context, findings, "TLS certificates", CertificateChecks::ownExpiries);
        reportExpiring(context, findings, "CA certificates", server -> expiries(server, Set.of(Source.AUTHORITY)));
        List<ServerName> withoutSettings = context.membership()
                .respondingNames(server ->
                        server.live().settings() == null || server.live().links() == null);
        if (!withoutSettings.isEmpty()) {
            findings.addUnknown(IV403, SERVERS, "%s did not report [its|their] TLS settings.", withoutSettings);
        }
        describeUnknownExpiry(context).ifPresent(text -> findings.addInconclusive(IV403, SERVERS, "%s", text));
        reportNotChecked(context, findings);
    }

    /** Describes the servers that use TLS on a port whose certificate is unknown; empty if there are none. */
    public static Optional<String> describeUnknownExpiry(CheckContext context) {
        Set<Source> own = Set.of(Source.HANDSHAKE, Source.FILE);
        List<ServerName> servers =
                context.membership().respondingNames(server -> !reportsExpiry(server) && lacks(server, own));
        return servers.isEmpty() ? Optional.empty() : Optional.of(Messages.format("""
                    The expiry of the TLS certificates of %s is unknown: this version of nats-server does not report
                    it, and not all of them were read from their ports or files.""", servers));
    }

    private static void reportNotChecked(CheckContext context, FindingCollector findings) {
        List<ServerName> fromFiles = context.membership()
                .respondingNames(server -> !reportsExpiry(server) && lacks(server, Set.of(Source.HANDSHAKE)));
        if (!fromFiles.isEmpty()) {
            findings.addNotChecked(
                    IV403, "whether %s [has|have] loaded the certificates in [its|their] files", fromFiles);
        }
        List<ServerName> withoutAuthority =
                context.membership().respondingNames(server -> lacks(server, Set.of(Source.AUTHORITY)));
        if (!withoutAuthority.isEmpty()) {
            findings.addNotChecked(
                    IV403, "the CA certificates of %s, which were not found in a readable file", withoutAuthority);
        }
        boolean hasLists = context.declaredCluster().tls().blocks().values().stream()
                .map(TlsBlock::certFiles)
                .anyMatch(files -> files.size() > 1);
        List<ServerName> withoutFiles =
                context.membership().respondingNames(server -> lacks(server, Set.of(Source.FILE)));
        if (hasLists && !withoutFiles.isEmpty()) {
            findings.addNotChecked(IV403, "all but the first certificate of each list in `certs` on %s", withoutFiles);
        }
        boolean hasListeners = context.membership().responding().stream()
                .anyMatch(server -> !server.tlsPorts().isEmpty());
        if (hasListeners || !context.declaredCluster().tls().blocks().isEmpty()) {
            findings.addNotChecked(
                    IV403, "certificates of clients, of outgoing connections, and of MQTT or optional TLS");
        }
    }

    private static boolean reportsExpiry(ServerState server) {
        return reportedExpiry(server).isPresent();
    }

    /** Returns whether the server has a port with TLS for which no certificate from these sources is known. */
    private static boolean lacks(ServerState server, Set<Source> sources) {
        return server.tlsPorts().keySet().stream()
                .anyMatch(listener -> certificates(server, sources)
                        .noneMatch(certificate -> certificate.listener().equals(listener)));
    }

    private static Stream<Instant> ownExpiries(ServerState server) {
        return Stream.concat(reportedExpiry(server).stream(), expiries(server, Set.of(Source.HANDSHAKE, Source.FILE)));
    }

    private static Optional<Instant> reportedExpiry(ServerState server) {
        return Optional.ofNullable(server.live().links())
                .map(ServerState.Links::certificateExpiry)
                .map(expiry -> OffsetDateTime.parse(expiry).toInstant());
    }

    private static Stream<Instant> expiries(ServerState server, Set<Source> sources) {
        return certificates(server, sources).map(ObservedCertificate::expiry);
    }

    private static Stream<ObservedCertificate> certificates(ServerState server, Set<Source> sources) {
        return Stream.ofNullable(server.live().links())
                .flatMap(links -> links.certificates().stream())
                .filter(certificate -> sources.contains(certificate.source()));
    }

    private static void reportExpiring(
            CheckContext context,
            FindingCollector findings,
            String subject,
            Function<ServerState, Stream<Instant>> expiries) {
        var critical = new Expiring(context, expiries, CRITICAL_DAYS);
        if (critical.byServer.isEmpty()) {
            new Expiring(context, expiries, WARNING_DAYS)
                    .report(null, ProblemKind.CERTIFICATE_EXPIRY_WARNING, subject, findings);
        } else {
            critical.report(IV403, ProblemKind.CERTIFICATE_EXPIRY_CRITICAL, subject, findings);
        }
    }

    /** The first expiry of each server that is less than some days away, by the server's own clock. */
    private static final class Expiring {
        private final TreeMap<ServerName, Instant> byServer = new TreeMap<>();
        private final int days;

        Expiring(CheckContext context, Function<ServerState, Stream<Instant>> expiries, int days) {
            this.days = days;
            for (ServerState server : context.membership().responding()) {
                server.time()
                        .map(now -> now.plus(Duration.ofDays(days)))
                        .flatMap(horizon ->
                                expiries.apply(server).filter(horizon::isAfter).min(Instant::compareTo))
                        .ifPresent(expiry -> byServer.put(server.name(), expiry));
            }
        }

        void report(@Nullable Invariant invariant, ProblemKind kind, String subject, FindingCollector findings) {
            if (!byServer.isEmpty()) {
                LocalDate earliest = LocalDate.ofInstant(Collections.min(byServer.values()), ZoneOffset.UTC);
                String text = subject + " expire within " + days + " days (earliest: " + earliest + ") on";
                findings.addProblemOfServers(invariant, kind, byServer.keySet(), text);
            }
        }
    }
}
