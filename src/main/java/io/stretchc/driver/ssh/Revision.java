package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.compiler.compile.ConfText;
import io.stretchc.compiler.files.FileChange;
import io.stretchc.compiler.resolve.RouteVariables;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.ServerFile;
import io.stretchc.driver.ssh.SecretTransfer.Policy;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a server is to run with. The preflight check tests the same revision that the driver then installs.
 *
 * @param configuration the text of its configuration
 * @param version the version of nats-server; null to keep the installed one
 * @param transfers the secrets to send; the others stay as they are on the host
 */
record Revision(
        CompiledServer server,
        String configuration,
        @Nullable ServerVersion version,
        List<SecretTransfer> transfers,
        List<InheritedSecret> inherited) {
    /** Returns the revision for a server that is prepared, or that starts with an empty store. */
    static Revision forInstallation(SshHosts hosts, CompiledServer server, HostReport host, ServerVersion version)
            throws HostException {
        return new Revision(
                server,
                server.configuration(),
                version,
                findTransfers(hosts, server, host, Policy.REPLACE_UNUSED),
                InheritedSecret.findMissingVariables(hosts, server, host));
    }

    /**
     * Returns the revision for a server that is prepared; empty if it keeps the one that it has. Servers that have not
     * served yet get one, and so do standby servers that do not run, and servers that are to start with writes denied.
     */
    static Optional<Revision> forPreparation(
            SshHosts hosts, CompiledServer server, HostReport host, Plan plan, ServerVersion version)
            throws HostException {
        ServerInspection installed = host.server(server.location());
        boolean isNew =
                plan.scenario().isFirstDeployment() || server.location().role().votesOnly();
        if (!installed.isManaged()
                || (isNew && !installed.isRunning() && installed.state() != InstalledServer.State.INTERRUPTED)) {
            return Optional.of(forInstallation(hosts, server, host, version));
        }
        if (!plan.scenario().deniesWrites() || installed.isRunning()) {
            return Optional.empty();
        }
        // Its store may not suit another version, so it keeps its binary.
        return Optional.of(new Revision(
                server,
                server.configuration(),
                null,
                findTransfers(hosts, server, host, Policy.REPLACE_UNUSED),
                InheritedSecret.findMissingVariables(hosts, server, host)));
    }

    /** Returns the revision for a start; empty if the server continues with the one that it has. */
    static Optional<Revision> forStart(
            SshHosts hosts, CompiledServer server, HostReport host, Action start, ServerVersion version)
            throws HostException {
        if (!start.needsEmptyStore() && host.server(server.location()).isManaged()) {
            return Optional.empty();
        }
        return Optional.of(
                server.model().role().votesOnly()
                        ? forStandby(hosts, server, host, start, version)
                        : forInstallation(hosts, server, host, version));
    }

    /** Returns the revision with which a standby server starts: it has the credentials of the running servers. */
    private static Revision forStandby(
            SshHosts hosts, CompiledServer compiled, HostReport host, Action start, ServerVersion version)
            throws HostException {
        SurvivorCredentials survivors = SurvivorCredentials.findFor(hosts, compiled);
        CompiledServer server = survivors.withInstalledAccounts(compiled);
        ServerInspection installed = host.server(server.location());
        List<SecretTransfer> transfers = SecretTransfer.findAll(hosts, server, host).stream()
                .filter(transfer -> survivors.admit(server, transfer, installed))
                .toList();
        return new Revision(
                server,
                ServerFile.withCampaignBanOf(start, server.configuration()),
                version,
                transfers,
                survivors.findInherited(server));
    }

    /** Returns the revision with which a server gets its compiled configuration. */
    static Revision forChange(SshHosts hosts, CompiledServer server, HostReport host, List<String> tags)
            throws HostException {
        return new Revision(
                server,
                server.configurationWith(tags),
                null,
                findTransfers(hosts, server, host, Policy.REPLACE),
                InheritedSecret.findMissingVariables(hosts, server, host));
    }

    private static List<SecretTransfer> findTransfers(
            SshHosts hosts, CompiledServer server, HostReport host, Policy policy) throws HostException {
        Set<String> filesInUse = hosts.serversOn(host.host()).stream()
                .filter(other -> host.server(other.location()).isRunning())
                .flatMap(other -> other.files().stream())
                .collect(Collectors.toSet());
        return SecretTransfer.findAll(hosts, server, host).stream()
                .filter(transfer -> !transfer.replaces()
                        || switch (policy) {
                            case REPLACE_UNUSED ->
                                transfer.kind() != SecretTransfer.Kind.FILE || !filesInUse.contains(transfer.name());
                            case REPLACE -> true;
                        })
                .toList();
    }

    /** Returns whether a host has exactly this revision. */
    boolean isInstalled(ServerInspection installed) {
        return installed.version().equals(Optional.ofNullable(version))
                && FileChange.hasSameSettings(installed.configuration(), configuration)
                && FileChange.hasSameSettings(installed.accounts(), server.accounts())
                && transfers.isEmpty();
    }

    Optional<SecretTransfer> findTransfer(SecretTransfer.Kind kind, String name) {
        return transfers.stream()
                .filter(transfer -> transfer.kind() == kind && transfer.name().equals(name))
                .findFirst();
    }

    boolean inherits(SecretTransfer.Kind kind, String name) {
        return inherited.stream()
                .anyMatch(secret -> secret.kind() == kind && secret.name().equals(name));
    }

    /** Adds the calls that build and test this revision, and make it the current one. */
    void addInstallationTo(HostScript script, SshHosts hosts, HostReport host) throws HostException {
        script.call("begin_revision");
        if (version != null) {
            addBinaryTo(script, hosts, host, version);
        }
        fileTransfers()
                .forEach(file -> script.call(
                        "install_file",
                        HostLayout.resolve(file.name()),
                        file.secret().base64()));
        addContentTo(script, configuration, server.accounts());
        RouteVariables.findUnread(hosts.cluster(), server.model()).stream()
                .filter(host.server(server.location()).variableDigests()::containsKey)
                .forEach(variable -> script.call("unstage_variable", variable));
        script.call("test_stage").call("commit_revision");
    }

    static void addBinaryTo(HostScript script, SshHosts hosts, HostReport host, ServerVersion version)
            throws HostException {
        script.call("install_binary", version, hosts.binaries().provide(host, version))
                .call("stage_binary", version, script.layout().binary(version));
    }

    /** Adds the content to a trial revision. New certificates go there too, and the configuration refers to them. */
    void addTrialTo(HostScript script, String trialDirectory) {
        String text = configuration;
        String accounts = server.accounts();
        for (SecretTransfer file : fileTransfers()) {
            String path = "files" + HostLayout.resolve(file.name());
            script.call("stage_file", path, file.secret().base64());
            String trialPath = ConfText.quoted(trialDirectory + "/" + path);
            text = text.replace(ConfText.quoted(file.name()), trialPath);
            accounts = accounts.replace(ConfText.quoted(file.name()), trialPath);
        }
        addContentTo(script, text, accounts);
    }

    private List<SecretTransfer> fileTransfers() {
        return transfers.stream()
                .filter(transfer -> transfer.kind() == SecretTransfer.Kind.FILE)
                .toList();
    }

    private void addContentTo(HostScript script, String text, String accounts) {
        script.call("stage_file", HostLayout.CONFIGURATION, HostScript.encode(text))
                .call("stage_file", HostLayout.ACCOUNTS, HostScript.encode(accounts))
                .call(
                        "stage_file",
                        "port",
                        HostScript.encode(String.valueOf(server.model().ports().client())));
        for (SecretTransfer transfer : transfers) {
            if (transfer.kind() == SecretTransfer.Kind.VARIABLE) {
                script.call("stage_variable", transfer.name(), transfer.secret().base64());
            } else if (transfer.kind() == SecretTransfer.Kind.INCLUDE) {
                script.call("stage_file", transfer.name(), transfer.secret().base64());
            }
        }
        inherited.forEach(secret -> secret.addTo(script)); // Last, because a running server knows better.
    }
}
