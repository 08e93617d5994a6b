package io.stretchc.driver.kubernetes;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.TagsLine;
import io.stretchc.driver.Capability;
import io.stretchc.driver.Fencing;
import io.stretchc.driver.HostException;
import io.stretchc.driver.HostProblem;
import io.stretchc.driver.Rollback;
import io.stretchc.driver.ServerFile;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.ShellStoreFiles;
import io.stretchc.driver.StartResult;
import io.stretchc.driver.StoreBackups;
import io.stretchc.driver.kubernetes.ServersSecret.Entry;
import io.stretchc.driver.kubernetes.ServersSecret.Status;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.Undo;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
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
import org.jspecify.annotations.Nullable;

/**
 * Operates servers in pods. A server starts when its file appears in the Secret of its site, and restarts when its pod
 * is deleted. Each operation reads the site first, and is safe to repeat.
 */
final class KubernetesDriver implements ServerRuntime {
    private final KubernetesHosts hosts;
    private final Plan plan;
    private final String planId;
    private final String runName;

    private interface Locator {
        ServerPod locate() throws HostException;
    }

    private interface Operation {
        String run(ServerPod server, KubernetesSite.Objects objects) throws HostException;
    }

    KubernetesDriver(KubernetesHosts hosts, Plan plan, String planId, String runName) {
        this.hosts = hosts;
        this.plan = plan;
        this.planId = planId;
        this.runName = runName;
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.values());
    }

    @Override
    public List<HostProblem> preflight(List<Step> steps) {
        return new KubernetesPreflight(hosts, plan).check(steps);
    }

    @Override
    public Outcome prepare(PrepareServers action) {
        var start = new MirroredStart(hosts, action.preparedServers());
        try {
            if (plan.scenario().deniesWrites()) {
                start.installFiles();
            } else {
                addToSecrets(action);
            }
        } catch (HostException e) {
            return new Outcome.Failed(e.getMessage());
        }
        Optional<String> warning = hosts.otherSite()
                .filter(site -> plan.scenario() instanceof Scenario.Start)
                .flatMap(start::forgetLoss);
        return new Outcome.Acted(
                Messages.format("Prepared the pods of %s.", ServerLocation.names(action.preparedServers()))
                        + warning.map(text -> "\n" + text).orElse(""));
    }

    private void addToSecrets(PrepareServers action) throws HostException {
        for (ServerLocation location : action.preparedServers()) {
            var unused = perform(
                    ServerPod.of(location.server(), location.role(), hosts),
                    (server, objects) -> prepare(server, objects, action));
        }
    }

    /** The pod of a running release does not read its file, but the next one does. */
    private String prepare(ServerPod server, KubernetesSite.Objects objects, PrepareServers action)
            throws HostException {
        if (objects.secret().entry(server.pod()).isEmpty()) {
            String configuration = server.configuration(objects);
            Status status = action.isFirstDeployment() ? Status.AWAITING_FIRST_START : Status.STARTED;
            server.site().update(secret -> {
                secret.setEntry(server.pod(), Entry.of(server.location(), status, 0));
                if (status == Status.STARTED) {
                    secret.setFile(server.pod(), configuration);
                }
            });
        } else if (hosts.cluster().isSuperCluster()) {
            updateBootCheck(server, objects);
        }
        return "";
    }

    /** Until its pod has the new check, a server would restart without asking the other clusters. */
    private static void updateBootCheck(ServerPod server, KubernetesSite.Objects objects) throws HostException {
        if (!server.site().knowsOtherSites(objects.secret(), server.location())) {
            server.site().update(secret -> {});
        }
        Optional<String> check = server.site().read().secret().bootCheck(server.pod());
        if (check.isPresent()
                && objects.pod(server.workload())
                        .filter(pod -> pod.isRunning() && pod.template().hasBootCheck())
                        .isPresent()) {
            server.shell().awaitBootCheck(check.get());
        }
    }

    @Override
    public Outcome fence(FenceServers action) {
        try {
            return new Outcome.Acted(new Fencing(new PodFencing(hosts)).fence(action));
        } catch (HostException e) {
            return new Outcome.Failed(e.getMessage());
        }
    }

    @Override
    public Outcome start(StartServer action) {
        return attempt(action, (server, objects) -> {
            boolean hasFile = objects.secret().file(server.pod()).isPresent();
            if (hasFile
                    && server.findEntry(objects.secret())
                            .filter(entry -> !hosts.isLost(entry))
                            .isEmpty()) {
                throw new HostException(Messages.format("""
                        Pod `%s` still has the configuration of another server, or of one that was declared lost. Create
                        a new plan, which fences it first.""", server.pod()));
            }
            if (!action.needsEmptyStore()) {
                requireStoreIfLost(server, objects.secret());
            }
            new PodFencing(hosts).recordReturns(server);
            if (server.workload().isStandby()
                    && objects.statefulSet(server.workload()).isEmpty()) {
                Release release = Release.findNear(server, hosts);
                applyStandby(server, release, release.runningPod().template().image());
            }
            if (!hasFile) {
                startInWaitingPod(server, objects.secret(), action);
            }
            awaitServer(server, control(server).awaitRunning()).requireUp(server.describe());
            return "Started " + server.describe() + ".";
        });
    }

    /** The volumes of a lost cluster have the only replicas of its streams. */
    private void requireStoreIfLost(ServerPod server, ServersSecret secret) throws HostException {
        if (!hosts.cluster().isSuperCluster()
                || server.workload().isStandby()
                || server.findEntry(secret).filter(hosts::isLost).isEmpty()) {
            return;
        }
        control(server).awaitRunning();
        PodChecks.checkData(server);
    }

    /** A server that keeps its store also keeps the file that it was stopped with, except for the passwords in URLs. */
    private void startInWaitingPod(ServerPod server, ServersSecret before, StartServer action) throws HostException {
        control(server).awaitRunning();
        if (server.shell().runsServer()) {
            // Its file was removed, but the run that did so ended before it had deleted the pod.
            control(server).deleteAndAwaitEnd();
            control(server).awaitRunning();
        }
        long epoch = hosts.epoch();
        String directory = server.compiled().model().storeDir();
        if (action.needsEmptyStore()) {
            server.shell().setAside(directory, SiteInspection.setAsidePath(directory, epoch));
        }
        Optional<String> kept = before.previousFile(server.pod())
                .filter(text ->
                        !action.needsEmptyStore() && server.findEntry(before).isPresent());
        KubernetesSite.Objects objects = server.site().read();
        String configuration = kept.isPresent()
                ? objects.urls().addTo(kept.get(), server.location())
                : ServerFile.withCampaignBanOf(action, server.configuration(objects));
        server.site().update(secret -> {
            secret.setFile(server.pod(), configuration);
            secret.setEntry(server.pod(), Entry.of(server.location(), Status.STARTED, epoch));
        });
        server.shell().syncFile(configuration);
    }

    private static void applyStandby(ServerPod server, Release release, String image) throws HostException {
        var manifests =
                new StandbyManifests(server.compiled().model(), server.site().layout(), release.statefulSet(), image);
        server.site().kubectl().apply(manifests.toList());
    }

    @Override
    public Outcome stop(StopServer action) {
        return attempt(action, (server, objects) -> {
            Optional<Entry> entry = objects.secret().entry(server.pod());
            if (entry.isPresent() && !entry.get().is(server.location())) {
                return Messages.format(
                        "Pod `%s` no longer runs %s.",
                        server.pod(), server.location().describe());
            }
            server.site().update(secret -> {
                secret.removeFile(server.pod());
                secret.setEntry(
                        server.pod(),
                        Entry.of(
                                server.location(),
                                Status.STOPPED,
                                entry.map(Entry::epoch).orElse(0L)));
            });
            if (!server.workload().isStandby()) {
                control(server).deleteAndAwaitEnd();
                return "Stopped " + server.describe() + ".";
            }
            String name = server.workload().statefulSet();
            control(server).stopAndAwaitEnd("statefulset/" + name, "service/" + name);
            return "Stopped " + server.describe() + ". Its volume claim is kept.";
        });
    }

    @Override
    public Outcome restart(RestartServer action, boolean isReachable) {
        return attempt(action, (server, objects) -> {
            // This also installs the boot check of a pod that has none yet.
            install(server, objects, ServerFile.withFeatureFlagOf(action, requireFile(server, objects)));
            rollbackOf(server).restartOrRollBack();
            return "Restarted " + server.describe() + ".";
        });
    }

    /** Helm owns the image, so the new version comes with the next pod, and the driver cannot roll it back. */
    @Override
    public Outcome upgrade(UpgradeServer action, boolean isReachable) {
        return attempt(action, (server, objects) -> {
            install(server, objects, ServerFile.withFeatureFlagOf(action, requireFile(server, objects)));
            if (server.workload().isStandby()) {
                Release release = Release.findNear(server, hosts);
                applyStandby(server, release, release.statefulSet().template().image());
            }
            replacePod(server).requireUp(server.describe());
            return "Upgraded " + server.describe() + ".";
        });
    }

    @Override
    public Outcome retag(RetagServer action) {
        return attempt(action, (server, objects) -> {
            String installed = ServerFile.withCampaignBanOf(action, requireFile(server, objects));
            install(
                    server,
                    objects,
                    TagsLine.withTags(installed, action.tags())
                            .orElseGet(() -> TagsLine.overrideTags(installed, action.tags())));
            return "Set the tags of " + server.describe() + ".";
        });
    }

    @Override
    public Outcome configure(ConfigureServer action, boolean isReachable) {
        if (action.emptiesStore()) {
            return restartEmpty(hosts.cluster(), action);
        }
        return attempt(action, (server, objects) -> {
            var unused = requireFile(server, objects);
            install(server, objects, server.configurationWith(action.tags(), objects));
            if (!action.restart()) {
                return "Installed the new configuration of " + server.describe() + ".";
            }
            rollbackOf(server).restartOrRollBack();
            return "Reconfigured and restarted " + server.describe() + ".";
        });
    }

    @Override
    public Undo rollBack(Action action, @Nullable Instant loadedAt) {
        if (action.replacedVersion().isPresent()) {
            return new Undo.Impossible("Helm owns its image: set the previous one with `helm rollback`");
        }
        try {
            ServerPod server = ServerPod.of(action, hosts);
            try {
                return rollbackOf(server).undo(action);
            } finally {
                hosts.refresh(server.site());
            }
        } catch (HostException e) {
            return new Undo.Failed(e.getMessage());
        }
    }

    @Override
    public List<String> readErrors(Action action) {
        try {
            return control(ServerPod.of(action, hosts)).readErrors();
        } catch (HostException e) {
            return List.of();
        }
    }

    private Rollback rollbackOf(ServerPod server) {
        return new Rollback(planId, new InstalledPod(server));
    }

    /** The pod and the files of one server. */
    private final class InstalledPod implements Rollback.Target {
        private final ServerPod server;

        InstalledPod(ServerPod server) {
            this.server = server;
        }

        @Override
        public String describe() {
            return server.describe();
        }

        @Override
        public StartResult restart() throws HostException {
            return replacePod(server);
        }

        @Override
        public boolean canUndo(String id) throws HostException {
            return server.findEntry(server.site().read().secret())
                    .filter(entry -> id.equals(entry.changedBy()))
                    .isPresent();
        }

        /** A container that keeps ending cannot show its file. The next pod reads the Secret anew. */
        @Override
        public void restorePrevious() throws HostException {
            server.site().update(secret -> secret.restorePreviousFile(server.pod()));
            KubernetesSite.Objects objects = server.site().read();
            if (objects.pod(server.workload()).filter(pod -> pod.exits() == 0).isPresent()) {
                awaitFileIfRunning(server, objects, requireFile(server, objects));
            }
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
            ServerPod server = ServerPod.of(action, hosts);
            return server.findEntry(hosts.inspection(server.site()).objects().secret())
                    .filter(entry -> planId.equals(entry.rolledBackBy()))
                    .isPresent();
        } catch (HostException e) {
            return true; // Without the Secret, the restart proves nothing.
        }
    }

    @Override
    public Outcome reload(ServerName name) {
        return attempt(() -> ServerPod.runningAs(name, hosts), (server, objects) -> {
            server.shell().reload();
            return "Reloaded the server.";
        });
    }

    @Override
    public boolean revert(ServerName name) {
        try {
            return rollbackOf(ServerPod.runningAs(name, hosts)).revert();
        } catch (HostException e) {
            return false;
        }
    }

    @Override
    public Outcome copy(ServerName name) {
        return copy(name, CopyProgress.IGNORED);
    }

    /** The copy stays on the volume: it is quick, and outlasts a Job that runs this command. */
    @Override
    public Outcome copy(ServerName name, CopyProgress progress) {
        return withBackups(name, backups -> backups.take(plan.streamDirectoriesAtRisk(name), runName, progress));
    }

    @Override
    public Outcome completeCopies(ServerName name, CopyProgress progress) {
        return withBackups(name, backups -> backups.complete(progress));
    }

    private Outcome withBackups(ServerName name, Function<StoreBackups, Outcome> operation) {
        try {
            ServerPod server = ServerPod.runningAs(name, hosts);
            var store = new ShellStoreFiles(
                    server.shell()::attempt,
                    server.pod(),
                    server.compiled().model().storeDir());
            return operation.apply(new StoreBackups(name, store));
        } catch (HostException e) {
            return new Outcome.Failed(e.getMessage());
        }
    }

    private static String requireFile(ServerPod server, KubernetesSite.Objects objects) throws HostException {
        return objects.secret()
                .file(server.pod())
                .filter(text -> server.findEntry(objects.secret()).isPresent())
                .orElseThrow(() -> new HostException(Messages.format(
                        """
                        The Secret `%s` has no configuration for %s. Create a new plan, which starts or adopts it.""",
                        server.site().layout().serversSecret(),
                        server.location().describe())));
    }

    private void install(ServerPod server, KubernetesSite.Objects objects, String configuration) throws HostException {
        server.site().update(secret -> secret.changeFile(server.pod(), configuration, planId));
        awaitFileIfRunning(server, objects, configuration);
    }

    /** This also precedes a restart: a kubelet that has not seen the change would give the new pod the old file. */
    private static void awaitFileIfRunning(ServerPod server, KubernetesSite.Objects objects, String configuration)
            throws HostException {
        if (objects.pod(server.workload())
                .filter(pod -> pod.isRunning() && pod.template().isManaged())
                .isPresent()) {
            server.shell().awaitFile(configuration);
        }
    }

    private StartResult replacePod(ServerPod server) throws HostException {
        control(server).deleteAndAwaitEnd();
        return awaitServer(server, control(server).awaitContainer());
    }

    private StartResult awaitServer(ServerPod server, Pod pod) throws HostException {
        return control(server)
                .awaitServer(pod, server.compiled().model().ports().client());
    }

    private PodControl control(ServerPod server) {
        return new PodControl(server.site(), server.pod(), hosts.clock());
    }

    private Outcome attempt(Action action, Operation operation) {
        return attempt(() -> ServerPod.of(action, hosts), operation);
    }

    private Outcome attempt(Locator locator, Operation operation) {
        try {
            return new Outcome.Acted(perform(locator.locate(), operation));
        } catch (HostException e) {
            return new Outcome.Failed(e.getMessage());
        }
    }

    private String perform(ServerPod server, Operation operation) throws HostException {
        try {
            return operation.run(server, server.site().read());
        } finally {
            hosts.refresh(server.site()); // Later steps must find the server as it is now.
        }
    }
}
