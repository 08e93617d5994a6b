package io.stretchc.driver.ssh;

import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostProblem;
import io.stretchc.driver.HostProblem.Kind;
import io.stretchc.language.topology.Password;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.platform.tls.CertificateNames;
import io.stretchc.platform.tls.PemText;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.util.io.pem.PemObject;

/** Checks that a revision has all its variables and files, and that its certificates fit the host. */
record SecretChecks(SshHosts hosts, HostReport host, Revision revision) {
    /** The kinds of connections whose peers check the certificate against the host name of the topology. */
    private static final List<String> VERIFIED_BY_NAME = List.of("cluster", "client");

    List<HostProblem> findProblems() {
        var problems = new ArrayList<HostProblem>();
        server().variables().forEach(name -> checkVariable(name).ifPresent(problems::add));
        ServerInspection installed = host.server(server().location());
        for (String path : server().includes()) {
            if (!installed.fileDigests().containsKey(path)
                    && !revision.inherits(SecretTransfer.Kind.INCLUDE, path)
                    && revision.findTransfer(SecretTransfer.Kind.INCLUDE, path).isEmpty()) {
                problems.add(missingFile(path));
            }
        }
        for (String path : server().files()) {
            if (host.fileDigest(path).isEmpty()
                    && revision.findTransfer(SecretTransfer.Kind.FILE, path).isEmpty()) {
                problems.add(missingFile(path));
            }
        }
        if (problems.isEmpty()) {
            for (String kind : Tls.KINDS) {
                TlsBlock tls = hosts.cluster().tls().forKind(kind);
                if (tls != null) {
                    problems.addAll(checkCertificates(tls, kind));
                }
            }
        }
        return problems;
    }

    /** Finds the secrets with which a standby server would start although the running servers have others. */
    List<HostProblem> findDifferencesFromSurvivors() {
        SurvivorCredentials survivors = SurvivorCredentials.findFor(hosts, server());
        var problems = new ArrayList<HostProblem>();
        for (String name : server().variables()) {
            boolean followsPassword = urls().findPasswordVariable(name).isPresent();
            if (!followsPassword && differs(survivors, SecretTransfer.Kind.VARIABLE, name)) {
                problems.add(HostProblem.of(host.host(), Kind.VARIABLE, """
                        A standby server would get another `%s` than the running servers have. Set it to their \
                        value on this machine.""", name));
            }
        }
        for (String path : server().includes()) {
            if (differs(survivors, SecretTransfer.Kind.INCLUDE, path)) {
                problems.add(HostProblem.of(host.host(), Kind.FILE, """
                        A standby server would get another `%s` than the running servers have. Put their file at \
                        `%s` on this machine.""", path, localPath(path)));
            }
        }
        return problems;
    }

    private boolean differs(SurvivorCredentials survivors, SecretTransfer.Kind kind, String name) {
        if (revision.inherits(kind, name) || revision.findTransfer(kind, name).isPresent()) {
            return false;
        }
        return survivors.differFrom(
                kind,
                name,
                host.server(server().location()).findDigest(kind, name).orElse(""));
    }

    private CompiledServer server() {
        return revision.server();
    }

    private DerivedUrls urls() {
        return new DerivedUrls(hosts, server());
    }

    private Optional<HostProblem> checkVariable(String name) {
        if (revision.findTransfer(SecretTransfer.Kind.VARIABLE, name).isPresent()) {
            return isReadBack(name)
                    ? Optional.empty()
                    : Optional.of(HostProblem.of(host.host(), Kind.VARIABLE, """
                            nats-server would misread the value of `%s`. Use one that starts with a letter, and has \
                            only letters, digits and `_-+/=`.""", name));
        }
        ServerInspection installed = host.server(server().location());
        boolean mayBeOnHost = installed.variableDigests().containsKey(name)
                || installed.isUnmanaged()
                || server().definesVariables()
                || revision.inherits(SecretTransfer.Kind.VARIABLE, name);
        if (mayBeOnHost) {
            return Optional.empty();
        }
        String source = findSourceOf(name);
        if (hosts.secrets().findValue(source).isEmpty()) {
            return Optional.of(HostProblem.of(
                    host.host(), Kind.VARIABLE, "The servers need the variable `%s`. Set it on this machine.", source));
        }
        return Optional.of(HostProblem.of(host.host(), Kind.VARIABLE, """
                The servers need the variable `%s`, which cannot be derived from `%s`. Set that to the password with \
                which the running servers connect, and not to its hash.""", name, source));
    }

    /** The URLs of routes, of gateways and of the link between mirrored sites are derived from their passwords. */
    private String findSourceOf(String variable) {
        return hosts.cluster().remotes().stream()
                .flatMap(remote -> Stream.ofNullable(remote.link()))
                .filter(link -> link.urlsVariable().equals(variable))
                .map(link -> link.password().variable())
                .findFirst()
                .or(() -> urls().findPasswordVariable(variable))
                .orElse(variable);
    }

    /** nats-server parses a variable as a configuration value, while clients send a password as it is. */
    private boolean isReadBack(String name) {
        String value = urls().findValue(name).orElseThrow();
        if (value.lines().count() > 1 || value.endsWith("\n")) {
            return false;
        }
        if (!isPassword(name) || value.startsWith("\"")) {
            return true;
        }
        try {
            return value.equals(
                    ConfReader.standalone().read("", "value=" + value).get("value"));
        } catch (ConfException e) {
            return false;
        }
    }

    private boolean isPassword(String variable) {
        return hosts.cluster().access().accounts().stream()
                .flatMap(account -> account.users().stream())
                .anyMatch(user -> new Password.Environment(variable).equals(user.password()));
    }

    private HostProblem missingFile(String path) {
        return HostProblem.of(
                host.host(),
                Kind.FILE,
                "The file `%s` is missing. Put it at `%s` on this machine.",
                path,
                localPath(path));
    }

    private Path localPath(String path) {
        return hosts.secrets().suggestedPath(server(), path);
    }

    /** Every certificate must be valid, but only one of a list needs the name of the host. */
    private List<HostProblem> checkCertificates(TlsBlock tls, String kind) {
        List<String> paths = tls.certFiles().stream()
                .map(server().model()::expandPlaceholders)
                .filter(path -> server().files().contains(path))
                .toList();
        boolean acceptsLink = kind.equals("leaf")
                && hosts.cluster().isMirroredSite()
                && hosts.cluster().remotes().isEmpty();
        boolean needsName = (VERIFIED_BY_NAME.contains(kind) || acceptsLink || isDialedAsGateway(kind))
                && paths.stream()
                        .allMatch(path ->
                                checkCertificate(path, /* needsName= */ true).isPresent());
        return paths.stream()
                .flatMap(path -> checkCertificate(path, needsName).stream())
                .toList();
    }

    /** Declared gateway addresses may be those of a load balancer, whose name the certificate then needs instead. */
    private boolean isDialedAsGateway(String kind) {
        ServerModel model = server().model();
        Integer port = model.ports().gateway();
        return kind.equals("gateway")
                && port != null
                && hosts.cluster().servers().stream()
                        .filter(other -> !other.cluster().equals(model.cluster()))
                        .flatMap(other -> hosts.cluster().gatewaysOf(other).stream())
                        .anyMatch(remote -> remote.hosts().contains(new HostPort(model.host(), port).toString()));
    }

    private Optional<HostProblem> checkCertificate(String path, boolean needsName) {
        String pem = revision.findTransfer(SecretTransfer.Kind.FILE, path)
                .map(transfer -> transfer.secret().text())
                .orElseGet(() -> host.certificates(path));
        return findDefect(pem, needsName)
                .map(defect -> HostProblem.of(
                        host.host(),
                        Kind.CERTIFICATE,
                        "The certificate `%s` %s. Put a valid one at `%s` on this machine.",
                        path,
                        defect,
                        localPath(path)));
    }

    /** The validity is checked by the host's clock. */
    private Optional<String> findDefect(String pem, boolean needsName) {
        List<PemObject> blocks = PemText.parse(pem).blocksOf("CERTIFICATE");
        if (blocks.isEmpty()) {
            return Optional.of("cannot be parsed");
        }
        X509Certificate certificate;
        try {
            certificate = PemText.toCertificate(blocks.get(0));
        } catch (CertificateException e) {
            return Optional.of("cannot be parsed");
        }
        Instant notBefore = certificate.getNotBefore().toInstant();
        Instant notAfter = certificate.getNotAfter().toInstant();
        if (notAfter.isBefore(host.time())) {
            return Optional.of("expired at " + notAfter);
        }
        if (notBefore.isAfter(host.time())) {
            return Optional.of("is not valid before " + notBefore);
        }
        return needsName && !CertificateNames.of(certificate).matchesHost(host.host())
                ? Optional.of("does not have this host's name in its `subjectAltName`")
                : Optional.empty();
    }
}
