package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.Resources;
import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.check.DerivedStandbys;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The standby servers that a plan starts, stops or prepares although the topology does not declare them. */
final class PlannedStandbys {
    private PlannedStandbys() {}

    /** Derives the standby servers again, as the planner did. */
    static List<ServerModel> of(Plan plan, ResolvedTopology topology) {
        return Stream.concat(findStartedOrStopped(plan, topology).stream(), findPrepared(plan, topology))
                .distinct()
                .toList();
    }

    private static Stream<ServerModel> findPrepared(Plan plan, ResolvedTopology topology) {
        return plan.steps().stream()
                .map(Step::action)
                .flatMap(action -> action.preparedVersion().stream()
                        .flatMap(version -> new DerivedStandbys(topology, version).all().stream())
                        .filter(standby -> action.preparedServers().contains(ServerLocation.of(standby))));
    }

    private static List<ServerModel> findStartedOrStopped(Plan plan, ResolvedTopology topology) {
        return new DerivedStandbys(topology, plan.version())
                .all().stream()
                        .filter(standby ->
                                plan.steps().stream().map(Step::action).anyMatch(action -> actsOn(action, standby)))
                        .toList();
    }

    private static boolean actsOn(Action action, ServerModel standby) {
        return (action.role() == standby.role() && standby.name().equals(action.server()))
                || action.prunedStore().map(KeptStore::server).equals(Optional.of(ServerLocation.of(standby)));
    }

    /** Writes their configurations beside the compiled ones, as {@code stretchc arbiter} does. */
    static void writeConfigurations(ClusterModel cluster, Path out, Console console) throws ApplyFailure {
        for (ConfigFile file : new ConfigCompiler(Resources.templates()).servers(cluster, ServerModel::isDerived)) {
            Path path = out.resolve(file.path());
            if (!Files.isDirectory(out.resolve(cluster.directory()))) {
                return; // nothing was compiled here; the driver reports the missing files
            }
            try {
                if (!Files.isRegularFile(path) || !Files.readString(path).equals(file.text())) {
                    Files.createDirectories(Objects.requireNonNull(path.getParent()));
                    if (Files.notExists(path)) {
                        Files.createFile(
                                path); // with the usual mode, which is kept: the server may run as another user
                    }
                    AtomicFile.write(path, file.text());
                    console.say("Generated " + path + " for a standby server that is not declared in the topology.");
                }
            } catch (IOException e) {
                throw ApplyFailure.refused(Reason.STANDBY_CONFIGURATION_UNWRITABLE, """
                    cannot write %s, the configuration of a standby server

                    No changes were made. Check the permissions of its directory, or pass a writable copy of it
                    with `--out`.""", path);
            }
        }
    }
}
