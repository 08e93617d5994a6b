package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.RouteVariables;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.HostProblem;
import io.stretchc.driver.HostProblem.Kind;
import io.stretchc.driver.ssh.HostScript.Exit;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the hosts that a plan touches, in parallel. Each new revision is built in a temporary directory and tested
 * with {@code nats-server -t}, as the user and with the variables of the service.
 */
public final class HostPreflight {
    private static final Duration MAX_CLOCK_OFFSET = Duration.ofSeconds(5);
    private static final long MIN_FREE_MIB = 100;
    private static final long BYTES_PER_MIB = 1024 * 1024;
    private static final Duration TRIAL_TIMEOUT = Duration.ofMinutes(2);

    private final SshHosts hosts;
    private final Plan plan;
    private final ServerLocator locator;

    /** One server that an action touches. */
    private record Target(Action action, ServerLocation location) {}

    public HostPreflight(SshHosts hosts, Plan plan) {
        this.hosts = hosts;
        this.plan = plan;
        this.locator = new ServerLocator(hosts, plan);
    }

    /** Returns the problems of these steps of the plan, by host. */
    public List<HostProblem> check(List<Step> steps) {
        var problems = new ArrayList<HostProblem>();
        var targets = new ArrayList<Target>();
        for (Step step : steps) {
            try {
                targets.addAll(findTargets(step.action()));
            } catch (HostException e) {
                problems.add(new HostProblem("unknown", Kind.ACCESS, e.getMessage()));
            }
        }
        try {
            List<String> hostNames = targets.stream()
                    .map(target -> target.location().host())
                    .sorted()
                    .toList();
            hosts.forEachHost(hostNames, host -> checkHost(host, targets)).forEach(problems::addAll);
        } catch (HostException e) {
            problems.add(new HostProblem("unknown", Kind.ACCESS, e.getMessage()));
        }
        return problems.stream().distinct().toList();
    }

    /** Lost hosts are no targets: a failover must not depend on them. */
    private List<Target> findTargets(Action action) throws HostException {
        var locations = new ArrayList<>(action.preparedServers());
        locations.addAll(action.rebootedServers());
        for (ServerName server : action.serversToCopy()) {
            locations.add(locator.locateRunning(server));
        }
        if (action.is(Trait.NEEDS_DRIVER) && action.server() != null) {
            locations.add(locator.locate(action));
        }
        return locations.stream()
                .distinct()
                .map(location -> new Target(action, location))
                .toList();
    }

    private List<HostProblem> checkHost(String name, List<Target> allTargets) {
        List<Target> targets = allTargets.stream()
                .filter(target -> target.location().host().equals(name))
                .toList();
        var problems = new ArrayList<HostProblem>();
        try {
            HostReport host = hosts.report(name);
            if (host.clockOffset().abs().compareTo(MAX_CLOCK_OFFSET) > 0) {
                problems.add(HostProblem.of(
                        name, Kind.CLOCK, """
                        Its clock differs from that of this machine by %s s, which affects message expiry and \
                        certificates. Synchronise the clocks.""", host.clockOffset().abs().toSeconds()));
            }
            for (Target target : targets) {
                problems.addAll(checkTarget(host, target, targets));
            }
        } catch (HostException e) {
            problems.add(new HostProblem(name, Kind.ACCESS, e.getMessage()));
        }
        return problems;
    }

    private List<HostProblem> checkTarget(HostReport host, Target target, List<Target> onHost) throws HostException {
        Action action = target.action();
        ServerLocation location = target.location();
        ServerInspection installed = host.server(location);
        boolean isPrepared = onHost.stream()
                .anyMatch(other -> other.action().preparedServers().contains(location));
        if (action.preparedVersion().isPresent()) {
            return checkPreparation(
                    host, locator.compiled(location), action.preparedVersion().get());
        }
        if (action.startedServer() != null) {
            return installed.isRunning() && !isStopped(location, onHost) ? List.of() : checkStart(host, target, onHost);
        }
        boolean isStarted = onHost.stream()
                .anyMatch(other -> other.action().startedServer() != null
                        && other.location().equals(location));
        if (!action.serversToCopy().isEmpty() || isStarted) {
            return List.of();
        }
        if (!installed.isManaged() && !isPrepared) {
            return List.of(notManaged(location));
        }
        boolean restarts = !action.restartedServers().isEmpty();
        if (restarts && !PlanGoal.of(plan).findServersWithNewStores().contains(location.server())) {
            Optional<HostProblem> emptyStore = checkStore(host, locator.compiled(location));
            if (emptyStore.isPresent()) {
                return List.of(emptyStore.get());
            }
        }
        if (action.is(Trait.CONFIGURES_SERVER)) {
            return checkChange(host, target, onHost);
        }
        return (restarts && installed.isManaged()) || action.installs() != null
                ? runTrial(host, locator.compiled(location), action.installs(), null)
                : List.of();
    }

    private static Optional<HostProblem> checkStore(HostReport host, CompiledServer server) {
        return server.model().votes() && !host.store(server.location()).hasData()
                ? Optional.of(HostProblem.of(
                        host.host(),
                        Kind.STORE_EMPTY,
                        "The %s must start with its data, but `%s` has none. Check that the disk is mounted.",
                        server.location().describe(),
                        HostLayout.storeOf(server)))
                : Optional.empty();
    }

    static HostProblem notManaged(ServerLocation location) {
        return HostProblem.of(location.host(), Kind.NOT_MANAGED, """
                The %s was not installed by stretchc. To adopt it, set `lifecycle.unit` to its systemd unit, and create \
                a new plan while it is running.""", location.describe());
    }

    private List<HostProblem> checkPreparation(HostReport host, CompiledServer server, ServerVersion version)
            throws HostException {
        ServerInspection installed = host.server(server.location());
        if (installed.isUnmanaged() && installed.isRunning()) {
            return checkAdoption(host, server);
        }
        Optional<Revision> revision = Revision.forPreparation(hosts, server, host, plan, version);
        if (revision.isPresent()) {
            return checkRevision(host, revision.get());
        }
        return installed.isManaged() ? runTrial(host, server, null, null) : List.of();
    }

    /** The unit keeps its own working directory, so a relative path of the topology would mean another file. */
    private List<HostProblem> checkAdoption(HostReport host, CompiledServer server) throws HostException {
        String subject = "The " + server.location().describe() + " cannot be adopted";
        if (Adoption.find(hosts.layoutOf(server.location(), host), server, host).isEmpty()) {
            return List.of(HostProblem.of(
                    host.host(),
                    Kind.NOT_MANAGED,
                    "%s: the main process of its unit is not `nats-server -c FILE`.",
                    subject));
        }
        List<String> relative = Stream.concat(Stream.of(server.model().storeDir()), server.files().stream())
                .filter(path -> !path.startsWith("/"))
                .toList();
        return relative.isEmpty()
                ? runTrial(host, server, null, null)
                : List.of(HostProblem.of(
                        host.host(),
                        Kind.NOT_MANAGED,
                        "%s with relative paths. Make %s absolute in the topology.",
                        subject,
                        relative));
    }

    private List<HostProblem> checkStart(HostReport host, Target target, List<Target> onHost) throws HostException {
        ServerLocation location = target.location();
        CompiledServer server = locator.compiled(location);
        ServerInspection installed = host.server(location);
        var problems = new ArrayList<>(checkPorts(host, server, onHost));
        if (plan.scenario().isFirstDeployment()) {
            return problems; // The step that prepares the server has the other checks.
        }
        if (!target.action().needsEmptyStore()) {
            if (!installed.isManaged()) {
                return List.of(notManaged(location));
            }
            checkStore(host, server).ifPresent(problems::add);
        }
        if (!location.role().votesOnly() && !plan.scenario().isPlannedFromHosts()) {
            problems.addAll(new ReturnChecks(hosts).findProblems(server));
        }
        if (plan.scenario().deniesWrites()) {
            return problems; // The step that prepares the server replaces its revision.
        }
        Optional<Revision> revision = Revision.forStart(hosts, server, host, target.action(), plan.version());
        if (revision.isEmpty()) {
            problems.addAll(runTrial(host, server, null, null));
            return problems;
        }
        List<HostProblem> otherCredentials = location.role().votesOnly()
                ? new SecretChecks(hosts, host, revision.get()).findDifferencesFromSurvivors()
                : List.of();
        problems.addAll(otherCredentials.isEmpty() ? checkRevision(host, revision.get()) : otherCredentials);
        return problems;
    }

    private List<HostProblem> checkChange(HostReport host, Target target, List<Target> onHost) throws HostException {
        CompiledServer server = locator.compiled(target.location());
        Revision revision = Revision.forChange(
                hosts, server, host, target.action().configuredTags().orElseThrow());
        var problems = new ArrayList<>(checkPorts(host, server, onHost));
        for (SecretTransfer transfer : revision.transfers()) {
            if (transfer.replaces()
                    && !RouteVariables.isIntermediate(transfer.name())
                    && !transfer.isShownBy(plan, server.model().name(), host)) {
                problems.add(HostProblem.of(host.host(), Kind.UNPLANNED_CHANGE, """
                        `%s` differs on this machine, and the plan does not list that change. Create the plan with the \
                        same secrets as `apply` has.""", transfer.name()));
            }
        }
        problems.addAll(checkRevision(host, revision));
        return problems;
    }

    /** A port is free if nothing listens on it but the server itself, or one that the plan stops or reconfigures. */
    private static List<HostProblem> checkPorts(HostReport host, CompiledServer server, List<Target> onHost) {
        var taken = new TreeSet<>(host.listeningPorts());
        taken.removeAll(host.server(server.location()).ports());
        onHost.stream()
                .filter(other ->
                        other.action().stoppedServer() != null || other.action().is(Trait.CONFIGURES_SERVER))
                .forEach(other -> taken.removeAll(host.server(other.location()).ports()));
        taken.retainAll(server.model().ports().byPurpose().values());
        return judgeTakenPorts(server, taken).stream().toList();
    }

    /** A host reports its ports without their addresses, and servers on different addresses may share a port. */
    static Optional<HostProblem> judgeTakenPorts(CompiledServer server, SortedSet<Integer> taken) {
        if (taken.isEmpty()) {
            return Optional.empty();
        }
        if (Set.of("0.0.0.0", "::").contains(server.model().listen())) {
            return Optional.of(HostProblem.of(
                    server.host(),
                    Kind.PORT_IN_USE,
                    "Another process listens on %s. Stop it, or give the %s other ports.",
                    taken,
                    server.location().describe()));
        }
        return Optional.of(HostProblem.of(
                server.host(),
                Kind.NOT_CHECKED,
                "The %s may not start: another process listens on %s. It was not checked whether that is on `%s` too.",
                server.location().describe(),
                taken,
                server.model().listen()));
    }

    private static boolean isStopped(ServerLocation location, List<Target> onHost) {
        return onHost.stream()
                .anyMatch(other -> other.action().stoppedServer() != null
                        && other.location().equals(location));
    }

    private List<HostProblem> checkRevision(HostReport host, Revision revision) throws HostException {
        CompiledServer server = revision.server();
        var problems = new ArrayList<>(new SecretChecks(hosts, host, revision).findProblems());
        long freeMib = Math.min(host.freeBytesForBinaries(), host.freeBytesForStore(server.location())) / BYTES_PER_MIB;
        if (freeMib < MIN_FREE_MIB) {
            problems.add(HostProblem.of(
                    host.host(),
                    Kind.FREE_SPACE,
                    "Only %s MiB are free for `/opt` or `%s`. Free at least %s MiB.",
                    freeMib,
                    HostLayout.storeOf(server),
                    MIN_FREE_MIB));
        }
        return problems.isEmpty() ? runTrial(host, server, revision.version(), revision) : problems;
    }

    /**
     * Tests what a server has now, with a new version, new content, or both.
     *
     * @param version null to keep the binary
     * @param content null to keep the configuration and the secrets
     */
    private List<HostProblem> runTrial(
            HostReport host, CompiledServer server, @Nullable ServerVersion version, @Nullable Revision content)
            throws HostException {
        HostLayout layout = hosts.layoutOf(server.location(), host);
        String directory = layout.scratch("trial");
        HostScript script = hosts.newScript(server.location(), host).call("begin_trial", directory);
        Adoption.find(layout, server, host).ifPresent(adoption -> adoption.addTrialTo(script, directory));
        if (version != null) {
            try {
                script.call("stage_binary", version, hosts.binaries().provide(host, version));
            } catch (HostException e) {
                return List.of(new HostProblem(host.host(), Kind.BINARY, e.getMessage()));
            }
        }
        if (content != null) {
            content.addTrialTo(script, directory);
        }
        script.call("test_stage");
        if (getsNewBootCheck(server)) {
            script.call("try_boot_check", ServerSetup.WITNESS_SEARCH);
        }
        ProcessResult result = hosts.run(host.host(), script, TRIAL_TIMEOUT);
        if (Exit.BOOT_CHECK_FAILED.isIn(result)) {
            return List.of(HostProblem.of(host.host(), Kind.BOOT_CHECK, """
                    No server would start after a reboot: a systemd service cannot read the greeting of a server on this \
                    host. Install `bash`, and check that no security policy keeps it from connecting."""));
        }
        return result.isSuccess()
                ? List.of()
                : List.of(HostProblem.of(
                        host.host(),
                        Kind.CONFIGURATION,
                        "The %s would not start: %s",
                        server.location().describe(),
                        hosts.describeOutput(result).strip().replace(directory + "/", "")));
    }

    /** A failover is not held up by this check. */
    private boolean getsNewBootCheck(CompiledServer server) {
        return hosts.setupOf(server).findWitnesses().isPresent()
                && plan.steps().stream()
                        .anyMatch(step -> step.action().preparedServers().contains(server.location()));
    }
}
