package io.stretchc.driver.ssh;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.TagsLine;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.Capability;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.Deadlines;
import io.stretchc.driver.Fencing;
import io.stretchc.driver.HostException;
import io.stretchc.driver.HostProblem;
import io.stretchc.driver.Rollback;
import io.stretchc.driver.ServerFile;
import io.stretchc.driver.ServerLog;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.ShellStoreFiles;
import io.stretchc.driver.StartResult;
import io.stretchc.driver.StoreBackups;
import io.stretchc.driver.ssh.HostScript.Exit;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Undo;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.RebootHost;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.recovery.steps.UpgradeServer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Operates servers on Linux hosts with systemd. Each operation inspects the host, and then runs scripts there. A
 * script runs to its end even if this process is killed, and is safe to repeat.
 */
public final class SshDriver implements ServerRuntime {
    private final SshHosts hosts;
    private final SshHosts hostsAfterPlan;
    private final Plan plan;
    private final String planId;
    private final ServerLocator locator;
    private final String runName;

    private interface Operation {
        String run() throws HostException;
    }

    /**
     * Creates the driver for a plan.
     *
     * @param runName names the directory of store backups
     */
    public SshDriver(SshHosts hosts, Plan plan, String planId, String runName) {
        this(hosts, hosts, plan, planId, runName);
    }

    /**
     * Creates the driver for a plan that starts replacements.
     *
     * @param hostsAfterPlan the same hosts, for the topology in which the replacements are regular servers
     */
    public SshDriver(SshHosts hosts, SshHosts hostsAfterPlan, Plan plan, String planId, String runName) {
        this.hostsAfterPlan = hostsAfterPlan;
        this.hosts = hosts;
        this.plan = plan;
        this.planId = planId;
        this.locator = new ServerLocator(hosts, plan);
        this.runName = runName;
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.values());
    }

    @Override
    public List<HostProblem> preflight(List<Step> steps) {
        List<Step> later =
                steps.stream().filter(step -> preparesNewNames(step.action())).toList();
        return Stream.concat(
                        new HostPreflight(hosts, plan)
                                        .check(steps.stream()
                                                .filter(step -> !later.contains(step))
                                                .toList())
                                        .stream(),
                        new HostPreflight(hostsAfterPlan, plan).check(later).stream())
                .distinct()
                .toList();
    }

    private boolean preparesNewNames(Action action) {
        return action.preparedServers().stream()
                .anyMatch(server -> !hasServer(hosts, server) && hasServer(hostsAfterPlan, server));
    }

    private static boolean hasServer(SshHosts candidates, ServerLocation server) {
        return candidates.servers().stream().map(CompiledServer::location).anyMatch(server::equals);
    }

    @Override
    public Outcome prepare(PrepareServers action) {
        if (preparesNewNames(action)) {
            return new SshDriver(hostsAfterPlan, plan, planId, runName).prepare(action);
        }
        return attempt(() -> {
            List<String> hostNames =
                    action.preparedServers().stream().map(ServerLocation::host).toList();
            return String.join("\n", hosts.forEachHost(hostNames, host -> prepareHost(host, action)));
        });
    }

    private String prepareHost(String host, PrepareServers action) throws HostException {
        List<ServerLocation> servers = action.preparedServers().stream()
                .filter(server -> server.host().equals(host))
                .toList();
        for (ServerLocation location : servers) {
            CompiledServer server = locator.compiled(location);
            HostReport report = hosts.refresh(host);
            HostScript script = newScript(location, report);
            Optional<Adoption> adoption = Adoption.find(script.layout(), server, report);
            if (adoption.isPresent()) {
                adoption.get().addTo(script, hosts.setupOf(server));
            } else {
                Optional<Revision> revision = Revision.forPreparation(hosts, server, report, plan, action.version());
                if (revision.isPresent()) {
                    revision.get().addInstallationTo(script, hosts, report);
                }
                if (action.isFirstDeployment() && location.role() == Role.SERVER) {
                    script.call("mark_first_start");
                }
                addSetupTo(script, server, report);
            }
            run(location, script);
        }
        return Messages.format(
                "Prepared %s on host `%s`.",
                servers.stream().map(ServerLocation::describe).collect(Collectors.joining(", ")), host);
    }

    private void addSetupTo(HostScript script, CompiledServer server, HostReport report) {
        ServerSetup setup = hosts.setupOf(server);
        ServerInspection installed = report.server(server.location());
        if (installed.setupDigest().equals(setup.digest())) {
            return;
        }
        script.call("select_user");
        if (installed.isAdopted()) {
            setup.addBootCheckTo(script);
        } else {
            setup.addTo(script);
        }
    }

    @Override
    public Outcome fence(FenceServers action) {
        return attempt(() -> new Fencing(new HostFencing(hosts)).fence(action));
    }

    @Override
    public Outcome start(StartServer action) {
        return attempt(() -> {
            ServerLocation location = locator.locate(action);
            CompiledServer server = locator.compiled(location);
            long epoch = hosts.inventory().epoch();
            HostReport report = hosts.refresh(location.host());
            if (report.server(location).isUnmanaged() && report.server(location).isRunning()) {
                return describeAlreadyRunning(location);
            }
            new SiteRecords(hosts).recordBeforeStartOf(server.model());
            // A unit that was never adopted stays fenced, and the server gets one of the driver's.
            HostScript script = hosts.newScript(hosts.layoutOf(location, report))
                    .set("plan", planId)
                    .call("lock_host")
                    .call("select_server", location.instance());
            script.call("exit_if_running").call("stop_boot_check");
            Optional<Revision> revision = Revision.forStart(hosts, server, report, action, plan.version());
            if (revision.isPresent()) {
                revision.get().addInstallationTo(script, hosts, report);
                addSetupTo(script, server, report);
            }
            if (action.needsEmptyStore()) {
                script.call("set_aside_store", HostLayout.storeOf(server));
            } else if (server.model().votes() && hosts.inventory().isLost(location)) {
                script.call("require_data", HostLayout.storeOf(server));
            }
            ProcessResult result = run(location, script.call("start_server", epoch));
            toStartResult(result).requireUp(describePlace(location));
            if (action.role() == Role.STAND_IN) {
                hosts.refresh(location.host()); // Later steps must find the stand-in under this name.
            }
            return result.isSuccess()
                    ? (describe("Started", location) + " "
                                    + Messages.sanitizeSentence(result.out().strip()))
                            .strip()
                    : describeAlreadyRunning(location);
        });
    }

    private static String describeAlreadyRunning(ServerLocation location) {
        return Messages.format("The %s is already running on host `%s`.", location.describe(), location.host());
    }

    @Override
    public Outcome stop(StopServer action) {
        return attempt(() -> {
            ServerLocation location = locator.locate(action);
            run(location, newScript(location, hosts.refresh(location.host())).call("stop_server"));
            hosts.refresh(location.host());
            return describe("Stopped", location);
        });
    }

    @Override
    public Outcome restart(RestartServer action, boolean isReachable) {
        return attempt(() -> {
            ServerLocation location = locator.locate(action);
            if (action.removesFeatureFlag()) {
                HostReport report = inspectManaged(location);
                HostScript script = newScript(location, report).call("begin_revision");
                stageConfiguration(
                        script,
                        ServerFile.withFeatureFlagOf(
                                action, report.server(location).configuration()));
                run(location, script.call("test_stage").call("commit_revision"));
            }
            rollbackOf(location).restartOrRollBack();
            return describe("Restarted", location);
        });
    }

    @Override
    public Outcome reboot(RebootHost action) {
        return attempt(new HostReboot(hosts, planId, action)::run);
    }

    @Override
    public Outcome upgrade(UpgradeServer action, boolean isReachable) {
        return attempt(() -> {
            ServerLocation location = locator.locate(action);
            HostReport report = inspectManaged(location);
            HostScript script = newScript(location, report).call("begin_revision");
            Revision.addBinaryTo(script, hosts, report, action.to());
            if (action.usesFeatureFlag()) {
                stageConfiguration(
                        script,
                        ServerFile.withFeatureFlagOf(
                                action, report.server(location).configuration()));
            }
            run(location, script.call("test_stage").call("commit_revision"));
            rollbackOf(location).restartOrRollBack();
            return describe("Upgraded", location);
        });
    }

    @Override
    public Outcome retag(RetagServer action) {
        return attempt(() -> {
            ServerLocation location = locator.locate(action);
            HostReport report = inspectManaged(location);
            String installed =
                    ServerFile.withCampaignBanOf(action, report.server(location).configuration());
            HostScript script = newScript(location, report).call("begin_revision");
            stageConfiguration(
                    script,
                    TagsLine.withTags(installed, action.tags())
                            .orElseGet(() -> TagsLine.overrideTags(installed, action.tags())));
            run(location, script.call("test_stage").call("commit_revision"));
            return describe("Set the tags of", location);
        });
    }

    private static void stageConfiguration(HostScript script, String text) {
        script.call("stage_file", HostLayout.CONFIGURATION, HostScript.encode(text));
    }

    @Override
    public Outcome configure(ConfigureServer action, boolean isReachable) {
        if (action.emptiesStore()) {
            return restartEmpty(hosts.cluster(), action);
        }
        return attempt(() -> {
            ServerLocation location = locator.locate(action);
            CompiledServer server = locator.compiled(location);
            HostReport report = inspectManaged(location);
            HostScript script = newScript(location, report);
            Revision.forChange(hosts, server, report, action.tags()).addInstallationTo(script, hosts, report);
            addSetupTo(script, server, report);
            run(location, script);
            if (action.restart()) {
                rollbackOf(location).restartOrRollBack();
            }
            return describe(
                    action.restart() ? "Reconfigured and restarted" : "Installed the new configuration of", location);
        });
    }

    @Override
    public Outcome confirm(ConfigureServer action) {
        return attempt(() -> {
            ServerLocation location = locator.locate(action);
            var certificates = new PresentedCertificates(hosts, locator.compiled(location));
            List<PresentedCertificates.Listener> listeners = certificates.findListeners().stream()
                    .filter(listener -> SecretTransfer.isListedIn(plan, SecretTransfer.nameOfFile(listener.file())))
                    .toList();
            if (listeners.isEmpty()) {
                return "";
            }
            HostReport report = hosts.refresh(location.host());
            for (PresentedCertificates.Listener listener : listeners) {
                Optional<String> mismatch = certificates.findMismatch(listener, report);
                if (mismatch.isPresent()) {
                    throw new HostException("The " + describePlace(location) + " has not taken its new certificate. "
                            + mismatch.get() + " " + undoChange(action, location));
                }
            }
            return Messages.format(
                    "It presents the new certificate on %s.",
                    listeners.stream()
                            .map(listener -> "port " + listener.port())
                            .collect(Collectors.joining(", ")));
        });
    }

    /** A step that only reloads has not checked that the server may restart. */
    private String undoChange(ConfigureServer action, ServerLocation location) throws HostException {
        if (action.restart()) {
            return rollbackOf(location).rollBack();
        }
        if (!rollbackOf(location).revert()) {
            return "This plan has not changed its files.";
        }
        run(location, newScript(location, hosts.report(location.host())).call("reload_server"));
        return "Its previous files were restored and reloaded.";
    }

    @Override
    public Outcome reload(ServerName server) {
        return attempt(() -> {
            ServerLocation location = locator.locateRunning(server);
            run(location, newScript(location, inspectManaged(location)).call("reload_server"));
            return "Reloaded the server.";
        });
    }

    @Override
    public boolean revert(ServerName server) {
        try {
            return rollbackOf(locator.locateRunning(server)).revert();
        } catch (HostException e) {
            return false;
        }
    }

    @Override
    public Undo rollBack(Action action, @Nullable Instant loadedAt) {
        if (!action.rebootedServers().isEmpty()) {
            return new Undo.Unchanged();
        }
        try {
            return rollbackOf(locator.locate(action)).undo(action);
        } catch (HostException e) {
            return new Undo.Failed(e.getMessage());
        }
    }

    @Override
    public List<String> readErrors(Action action) {
        try {
            ServerLocation location = action.rebootedServers().isEmpty()
                    ? locator.locate(action)
                    : action.rebootedServers().get(0);
            HostScript script = newScript(location, hosts.report(location.host()))
                    .call("print_end_of_log", ServerLog.LINES_TO_READ);
            return hosts.findErrors(run(location, script).out());
        } catch (HostException e) {
            return List.of();
        }
    }

    private Rollback rollbackOf(ServerLocation location) {
        return new Rollback(planId, new InstalledUnit(location));
    }

    /** The unit and the revisions of one server. */
    private final class InstalledUnit implements Rollback.Target {
        private final ServerLocation location;

        InstalledUnit(ServerLocation location) {
            this.location = location;
        }

        @Override
        public String describe() {
            return describePlace(location);
        }

        @Override
        public StartResult restart() throws HostException {
            HostScript script = newScript(location, inspectManaged(location)).call("restart_server");
            return toStartResult(run(location, script));
        }

        @Override
        public boolean canUndo(String id) throws HostException {
            return inspectManaged(location).server(location).canUndo(id);
        }

        @Override
        public void restorePrevious() throws HostException {
            run(location, newScript(location, hosts.report(location.host())).call("restore_previous_revision"));
        }
    }

    @Override
    public boolean mayRollBack() {
        return true;
    }

    @Override
    public boolean wasRolledBack(Action action) {
        if (!action.is(Trait.CONFIGURES_SERVER)) {
            return false;
        }
        try {
            ServerLocation location = locator.locate(action);
            return hosts.report(location.host()).server(location).wasRolledBackBy(planId);
        } catch (HostException e) {
            return true; // Without the host's word, the restart proves nothing.
        }
    }

    @Override
    public Outcome copy(ServerName server) {
        return copy(server, CopyProgress.IGNORED);
    }

    @Override
    public Outcome copy(ServerName server, CopyProgress progress) {
        return withBackups(server, backups -> backups.take(plan.streamDirectoriesAtRisk(server), runName, progress));
    }

    @Override
    public Outcome completeCopies(ServerName server, CopyProgress progress) {
        return withBackups(server, backups -> backups.complete(progress));
    }

    private Outcome withBackups(ServerName server, Function<StoreBackups, Outcome> operation) {
        try {
            ServerLocation location = locator.locateRunning(server);
            String host = location.host();
            var store = new ShellStoreFiles(
                    (script, timeout) -> hosts.runShell(host, script, timeout),
                    host,
                    hosts.report(host).store(location).path());
            return operation.apply(new StoreBackups(server, store));
        } catch (HostException e) {
            return new Outcome.Failed(e.getMessage());
        }
    }

    private HostReport inspectManaged(ServerLocation location) throws HostException {
        HostReport report = hosts.refresh(location.host());
        if (!report.server(location).isManaged()) {
            throw new HostException(HostPreflight.notManaged(location).describe());
        }
        return report;
    }

    private HostScript newScript(ServerLocation location, HostReport report) {
        return hosts.newScript(location, report).set("plan", planId);
    }

    /** Runs a script, and throws unless it succeeds, or finds that its server is already running or does not come up. */
    @CanIgnoreReturnValue
    private ProcessResult run(ServerLocation location, HostScript script) throws HostException {
        ProcessResult result = hosts.run(location.host(), script, Deadlines.OPERATION);
        if (result.isSuccess() || Exit.ALREADY_RUNNING.isIn(result) || Exit.START_FAILED.isIn(result)) {
            return result;
        }
        String summary = Exit.INVALID.isIn(result)
                ? "The " + describePlace(location) + " was not changed: its new revision is invalid."
                : "The operation on " + describePlace(location) + " failed:";
        throw new HostException(summary + "\n" + hosts.describeOutput(result));
    }

    private StartResult toStartResult(ProcessResult result) {
        return Exit.START_FAILED.isIn(result)
                ? new StartResult.Down(hosts.describeOutput(result))
                : new StartResult.Up();
    }

    private static String describePlace(ServerLocation location) {
        return location.describe() + " on host " + Messages.quote(location.host());
    }

    private static String describe(String verb, ServerLocation location) {
        return Messages.format("%s %s on host `%s`.", verb, location.describe(), location.host());
    }

    private static Outcome attempt(Operation operation) {
        try {
            return new Outcome.Acted(operation.run());
        } catch (HostException e) {
            return new Outcome.Failed(e.getMessage());
        }
    }
}
