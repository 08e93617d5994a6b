package io.stretchc.application.apply;

import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveStores;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.PlanFile;
import io.stretchc.binary.BinaryException;
import io.stretchc.binary.BinaryFinder;
import io.stretchc.binary.ServerBinary;
import io.stretchc.binary.WantedVersion;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.files.OutputException;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.Binaries;
import io.stretchc.driver.CommandDriver;
import io.stretchc.driver.ManualDriver;
import io.stretchc.driver.ProcessDriver;
import io.stretchc.driver.PruningDriver;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the driver for a plan: that of the lab that runs the topology, or the one that its {@code lifecycle}
 * declares.
 *
 * @param planId the id of the plan
 */
record DriverFactory(
        Console console, ApplyOptions options, Plan plan, String planId, LiveTopology topology, Progress progress) {
    private static final Logger LOG = LoggerFactory.getLogger(DriverFactory.class);
    /**
     * Chooses the driver and checks the remaining steps with it: announces manual steps, and refuses impossible ones.
     */
    ServerRuntime createDriver() throws ApplyFailure {
        var emptyStores = new EmptyStores(console, options, plan, progress);
        ServerRuntime driver = chooseDriver(emptyStores);
        LOG.debug("Using {}", driver.getClass().getSimpleName());
        var manualStepsByReason = new TreeMap<String, List<String>>();
        for (Step step : plan.steps()) {
            if (progress.isDone(step.id()) || !step.action().is(NEEDS_DRIVER)) {
                continue;
            }
            Driver.Outcome prediction = driver.foreseen(step.action()).orElse(null);
            if (prediction instanceof Driver.Outcome.Failed failed) {
                refuseOrWarn(
                        "step " + StepLabels.idAndTitle(step) + " would fail\n\nNo changes were made. " + failed.why());
            }
            if (prediction instanceof Driver.Outcome.ByPerson manual) {
                manualStepsByReason
                        .computeIfAbsent(manual.what(), k -> new ArrayList<>())
                        .add(StepLabels.title(step));
            }
        }
        if (driver instanceof CommandDriver commands) {
            Optional<String> refusal = emptyStores.refusal(commands::needsEmptyStoreConfirmation);
            if (refusal.isPresent()) {
                refuseOrWarn(refusal.get());
            }
        }
        manualStepsByReason.forEach((reason, titles) -> console.say("These steps are manual, because " + reason
                + ". Apply will prompt you for each:" + ApplyFailure.formatList(titles)));
        return driver;
    }

    private void refuseOrWarn(String message) throws ApplyFailure {
        refuseOrWarn(Reason.DRIVER_CANNOT_PERFORM_STEP, message);
    }

    /** A dry run reports every obstacle instead of stopping at the first. */
    private void refuseOrWarn(Reason reason, String message) throws ApplyFailure {
        if (!options.dryRun()) {
            throw ApplyFailure.refused(reason, "%s", message);
        }
        console.say("Warning: " + Messages.toOneLine(message));
    }

    /** A lab and a driver with hosts compile their own. */
    boolean deploysCompiledFiles() {
        return PlanGoal.of(plan).changesTopology()
                && topology.localCluster().isEmpty()
                && topology.hosts().isEmpty();
    }

    /** Gives the compiled files the configurations of a stage. */
    void writeCompiledFiles(String file) throws ApplyFailure {
        try {
            CompiledFiles.write(console, options.out(), file, plan.topology().file());
        } catch (OutputException | IOException e) {
            throw ApplyFailure.stopped(
                    Reason.COMPILED_FILES_OUTDATED,
                    "cannot write the configurations of the stage\n\n%s",
                    e.getMessage());
        }
    }

    /** Refuses to deploy compiled configurations that are older than the topology file. */
    void checkCompiledFilesAreCurrent(String file) throws ApplyFailure {
        if (!deploysCompiledFiles()) {
            return;
        }
        Set<ServerName> servers = plan.steps().stream()
                .flatMap(s -> Stream.ofNullable(s.action().retaggedServer()))
                .collect(Collectors.toSet());
        if (servers.isEmpty()) {
            return;
        }
        CompiledFiles files = CompiledFiles.read(console, options.out(), file, servers);
        Optional<Path> outdatedFile = files.findOutdated();
        if (outdatedFile.isPresent()) {
            if (plan.steps().stream().anyMatch(s -> progress.isDone(s.id()))) {
                return; // a resumed plan keeps its files
            }
            refuseOrWarn(
                    Reason.COMPILED_FILES_OUTDATED,
                    Messages.format(
                            """
                    the compiled configuration `%s` is out of date

                    The servers would not get the change in the topology.

                    Compile it, then run this command again: stretchc compile %s --out %s""",
                            outdatedFile.get(), DisplayedArgument.quote(file), DisplayedArgument.quote(options.out())));
        } else if (!options.dryRun()) {
            try {
                files.addFingerprints();
            } catch (OutputException | IOException e) {
                throw ApplyFailure.refused(
                        Reason.COMPILED_FILES_OUTDATED,
                        "cannot add fingerprints to the compiled files\n\n%s",
                        e.getMessage());
            }
        }
    }

    private ServerRuntime chooseDriver(EmptyStores emptyStores) throws ApplyFailure {
        if (plan.steps().stream().anyMatch(step -> step.action().prunedStore().isPresent())) {
            return new PruningDriver(new LiveStores(console, topology).finder());
        }
        var renderer =
                new ManualStepRenderer(console, options, topology.topology().backbone(), plan.version());
        var manualDriver = new ManualDriver(
                plan,
                renderer,
                question -> console.isInteractive() && console.ask(question).equals("done"));
        String runName = PlanFile.runName(console.clock().now(), planId);
        Path copiesDirectory = Path.of(options.copies() == null ? options.file() + ".stores" : options.copies())
                .resolve(runName); // a directory for each run, so that earlier copies are never mistaken for new ones
        Binaries binaries = v -> findBinary(v).executable();
        ClusterModel backbone = topology.topology().backbone();
        // A call that has only the name of a server, such as reverting its configuration, must then find the stand-in.
        ClusterModel declared = backbone.withStandInsAsServers(backbone.standbys(Role.STAND_IN).stream()
                .filter(this::isConfigured)
                .toList());
        List<Scenario.Former> leaving = PlanGoal.of(plan).leavingServers();
        ClusterModel cluster = declared.withStandbys(Stream.concat(
                        declared.standbys().stream(),
                        leaving.stream()
                                .map(f ->
                                        ServerModel.undeclared(f.server(), f.role(), f.site(), f.host(), f.storeDir())))
                .toList());
        Map<ServerName, String> formerConfigurations =
                leaving.stream().collect(Collectors.toMap(Scenario.Former::server, Scenario.Former::configuration));
        try {
            if (topology.localCluster().isPresent()) {
                return topology.localCluster().get().createDriver(cluster.name(), copiesDirectory, binaries);
            }
            Lifecycle lifecycle = topology.topology().source().lifecycle();
            return switch (lifecycle.kind()) {
                case MANUAL -> manualDriver;
                case SSH, KUBERNETES -> topology.hosts().orElseThrow().createDriver(plan, planId, runName);
                case COMMAND ->
                    new CommandDriver(
                            lifecycle,
                            cluster,
                            formerConfigurations,
                            PlanGoal.of(plan).findServersWithNewStores(),
                            plan.version(),
                            Path.of(options.out()),
                            runName,
                            console.environment().getOrDefault("PATH", ""),
                            manualDriver,
                            emptyStores);
                case PROCESS -> {
                    if (plan.steps().stream().noneMatch(step -> step.action().is(NEEDS_DRIVER))) {
                        yield manualDriver; // is never called, and needs no nats-server binary
                    }
                    yield new ProcessDriver(
                            cluster,
                            formerConfigurations,
                            PlanGoal.of(plan).findServersWithNewStores(),
                            Path.of(options.out()),
                            binaries.of(plan.version()),
                            plan.version(),
                            copiesDirectory,
                            binaries,
                            console.environment());
                }
            };
        } catch (LocalServerException e) {
            throw ApplyFailure.refused(Reason.DRIVER_UNAVAILABLE, "%s", e.getMessage());
        }
    }

    private boolean isConfigured(ServerModel standIn) {
        return plan.steps().stream()
                .map(Step::action)
                .anyMatch(action -> action.is(Trait.CONFIGURES_SERVER)
                        && action.role() == Role.STAND_IN
                        && standIn.name().equals(action.server()));
    }

    private ServerBinary findBinary(ServerVersion version) throws LocalServerException {
        try {
            return new BinaryFinder(console.environment(), console::say, console.clock()::now)
                    .find(WantedVersion.exactly(version))
                    .orElseThrow(() -> LocalServerException.refused("nats-server " + version
                            + " was not found on this machine\n\nDownload it: stretchc lab fetch "
                            + version));
        } catch (BinaryException e) {
            throw LocalServerException.refused(e.oneLine());
        }
    }
}
