package io.stretchc.driver.ssh;

import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.tls.CertificateSummary;
import io.stretchc.recovery.plan.ConfigurationChange;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A secret that this machine has, and that a host lacks or has with other content. */
record SecretTransfer(Kind kind, String name, SecretContent secret, boolean replaces) {
    private static final String UNDISCLOSED = "(on this machine)";

    enum Kind {
        VARIABLE,
        /** A file that is part of a revision. */
        INCLUDE,
        /** A file at a path of the topology's choosing, which the servers of a host may share. */
        FILE
    }

    /** Which secrets of a host an operation replaces. Those that it lacks are always sent. */
    enum Policy {
        /** For a server that does not run: all but the files that a running server of the host uses. */
        REPLACE_UNUSED,
        /** For a change that the plan lists. */
        REPLACE
    }

    /** Compares the local secrets of a server with those on its host. */
    static List<SecretTransfer> findAll(SshHosts hosts, CompiledServer server, HostReport host) throws HostException {
        LocalSecrets secrets = hosts.secrets();
        var urls = new DerivedUrls(hosts, server);
        ServerInspection installed = host.server(server.location());
        var transfers = new ArrayList<SecretTransfer>();
        for (String name : server.variables()) {
            urls.findVariable(name, installed)
                    .flatMap(secret -> of(
                            Kind.VARIABLE,
                            name,
                            secret,
                            installed.variableDigests().get(name)))
                    .ifPresent(transfers::add);
        }
        for (String path : server.includes()) {
            secrets.findFile(server, path)
                    .flatMap(secret -> of(
                            Kind.INCLUDE, path, secret, installed.fileDigests().get(path)))
                    .ifPresent(transfers::add);
        }
        for (String path : server.files()) {
            secrets.findFile(server, path)
                    .flatMap(secret ->
                            of(Kind.FILE, path, secret, host.fileDigest(path).orElse(null)))
                    .ifPresent(transfers::add);
        }
        return transfers;
    }

    private static Optional<SecretTransfer> of(
            Kind kind, String name, SecretContent secret, @Nullable String installedDigest) {
        return secret.digest().equals(installedDigest)
                ? Optional.empty()
                : Optional.of(new SecretTransfer(kind, name, secret, installedDigest != null));
    }

    /** Returns the name under which a plan lists the replacement. */
    String settingName() {
        return kind == Kind.VARIABLE ? SettingChange.nameOfVariable(name) : nameOfFile(name);
    }

    static String nameOfFile(String path) {
        return "file " + path;
    }

    static boolean isListedIn(Plan plan, String settingName) {
        return plan.scenario() instanceof Scenario.Converge change
                && change.settings().contains(settingName);
    }

    boolean hasCertificates() {
        return kind == Kind.FILE && !CertificateSummary.findAll(secret.text()).isEmpty();
    }

    /** Returns the change as a plan shows it: the certificates that go and come, and nothing of any other content. */
    SettingChange describe(HostReport host) {
        List<CertificateSummary> before = CertificateSummary.findAll(host.certificates(name));
        List<CertificateSummary> after = hasCertificates() ? CertificateSummary.findAll(secret.text()) : List.of();
        String removed = describeOnlyIn(before, after);
        String added = describeOnlyIn(after, before);
        return removed.isEmpty() && added.isEmpty()
                ? SettingChange.changed(settingName(), "(on the host)", UNDISCLOSED)
                : SettingChange.changed(settingName(), removed, added);
    }

    private static String describeOnlyIn(List<CertificateSummary> certificates, List<CertificateSummary> others) {
        return certificates.stream()
                .filter(certificate -> !others.contains(certificate))
                .map(CertificateSummary::describe)
                .collect(Collectors.joining("; "));
    }

    /** Returns whether a plan lists this replacement, and shows no other certificate for it. */
    boolean isShownBy(Plan plan, ServerName server, HostReport host) {
        String added = ConfigurationChange.of(List.of(server), describe(host)).after();
        return isListedIn(plan, settingName())
                && plan.scenario().configurationChanges().stream()
                        .filter(shown -> shown.setting().equals(settingName())
                                && shown.servers().contains(server))
                        .allMatch(shown ->
                                shown.after().equals(added) || shown.after().equals(UNDISCLOSED));
    }

    /** A server reads files again at a reload, but its environment only when it starts. */
    boolean needsRestart() {
        return kind == Kind.VARIABLE;
    }
}
