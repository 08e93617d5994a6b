package io.stretchc.application.apply;

import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.PlanFile;
import io.stretchc.binary.BinaryException;
import io.stretchc.binary.BinaryFinder;
import io.stretchc.binary.ServerBinary;
import io.stretchc.binary.WantedVersion;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.Binaries;
import io.stretchc.driver.CommandDriver;
import io.stretchc.driver.ManualDriver;
import io.stretchc.driver.ProcessDriver;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.steps.Step;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the driver of a topology: a lab that runs it, or what its {@code lifecycle} declares. */
record Drivers(Console console, ApplyOptions options, Plan plan, String id, LiveTopology topology, Progress progress) {
    /** The driver of the plan. Of the steps that are left, this names those that a person has to do, and refuses what cannot be done. */
    Driver driver() throws ApplyFailure {
        var emptyStores = new EmptyStores(console, options, plan, progress);
        Driver driver = choose(emptyStores);
        var byPerson = new TreeMap<String, List<String>>();
        for (Step step : plan.steps()) {
            Driver.Outcome foreseen = progress.done(step.id()) || !step.action().is(NEEDS_DRIVER)
                    ? null
                    : driver.foreseen(step.action()).orElse(null);
            if (foreseen instanceof Driver.Outcome.Failed failed) {
                refuseOrWarn("Step " + Messages.of(step.id()) + " cannot be done. " + failed.why());
            }
            if (foreseen instanceof Driver.Outcome.ByPerson person) {
                byPerson.computeIfAbsent(person.what(), k -> new ArrayList<>())
                        .add(step.id().text());
            }
        }
        if (driver instanceof CommandDriver commands) {
            Optional<String> refusal = emptyStores.refusal(commands::needsEmptyStoreConfirmation);
            if (refusal.isPresent()) {
                refuseOrWarn(refusal.get());
            }
        }
        byPerson.forEach((why, steps) -> console.say(
                "You will have to do " + Messages.all(steps) + " by hand when apply asks for it: " + why + "."));
        return driver;
    }

    private void refuseOrWarn(String why) throws ApplyFailure {
        if (!options.dryRun()) {
            throw ApplyFailure.refused("%s So nothing is done.", why);
        }
        console.say(why);
    }

    /** Refuses to give servers configurations that are older than the topology. */
    void current(String file) throws ApplyFailure {
        if (!plan.scenario().changesTopology()
                || topology.localCluster().isPresent()
                || plan.steps().stream().anyMatch(s -> progress.done(s.id()))) {
            return; // a lab compiles its own, and a plan goes on with what it began with
        }
        Set<ServerName> servers = plan.steps().stream()
                .flatMap(s -> Stream.ofNullable(s.action().retags()))
                .collect(Collectors.toSet());
        Optional<Path> old = CompiledFiles.outdated(console, options.out(), file, servers);
        if (old.isPresent()) {
            String why =
                    Messages.of(old.get()) + " is older than the topology, so the servers would not get the change.";
            if (!options.dryRun()) {
                throw ApplyFailure.refused("""
                        %s Write it anew, then apply again: stretchc compile %s --out
                        %s""", why, ShownWord.of(file), ShownWord.of(options.out()));
            }
            console.say(why);
        }
    }

    private Driver choose(EmptyStores emptyStores) throws ApplyFailure {
        var person = new ManualDriver(
                plan,
                new ManualStepRenderer(console, options, topology.topology().backbone()),
                question -> console.asks() && console.ask(question).equals("done"));
        String run = PlanFile.dated(console.clock().now(), id);
        Path copies = Path.of(options.copies() == null ? options.file() + ".stores" : options.copies())
                .resolve(run); // never the copies of another night
        Binaries binaries = v -> binary(v).executable();
        ClusterModel declared = topology.topology().backbone();
        List<Scenario.Former> leaving = plan.scenario().former();
        ClusterModel cluster = declared.withReserves(Stream.concat(
                        declared.reserves().stream(),
                        leaving.stream()
                                .map(f -> ServerModel.former(f.server(), f.role(), f.site(), f.host(), f.storeDir())))
                .toList());
        Map<ServerName, String> former =
                leaving.stream().collect(Collectors.toMap(Scenario.Former::server, Scenario.Former::configuration));
        try {
            if (topology.localCluster().isPresent()) {
                return topology.localCluster().get().createDriver(cluster.name(), copies, binaries);
            }
            Lifecycle lifecycle = topology.topology().source().lifecycle();
            return switch (lifecycle.kind()) {
                case MANUAL -> person;
                case COMMAND ->
                    new CommandDriver(
                            lifecycle,
                            cluster,
                            former,
                            plan.version(),
                            Path.of(options.out()),
                            run,
                            console.environment().getOrDefault("PATH", ""),
                            person,
                            emptyStores);
                case PROCESS ->
                    plan.steps().stream().anyMatch(s -> s.action().is(NEEDS_DRIVER))
                            ? new ProcessDriver(
                                    cluster,
                                    former,
                                    Path.of(options.out()),
                                    binaries.of(plan.version()),
                                    plan.version(),
                                    copies,
                                    binaries)
                            : person;
            };
        } catch (LocalServerException e) {
            throw ApplyFailure.refused("%s", e.getMessage());
        }
    }

    private ServerBinary binary(ServerVersion version) throws LocalServerException {
        try {
            return new BinaryFinder(console.environment(), console::say, console.clock()::now)
                    .find(WantedVersion.exactly(version))
                    .orElseThrow(() -> LocalServerException.refused("No nats-server " + version
                            + " was found to start servers with. Get it with `stretchc lab fetch " + version
                            + "`."));
        } catch (BinaryException e) {
            throw LocalServerException.refused(e.line());
        }
    }
}
