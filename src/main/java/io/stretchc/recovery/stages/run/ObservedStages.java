package io.stretchc.recovery.stages.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Works out how far the servers have come through the stages of a plan whose journal is missing. Most stages need no help: they
 * find that their goal is reached. But an intermediate configuration is a goal that later stages undo, and a server that a later
 * stage has stopped would block the earlier ones.
 */
public final class ObservedStages {
    private final List<Stage> stages;
    private final ClusterSnapshot snapshot;
    private final BiPredicate<Stage, ServerName> runsConfigurationOf;

    /** Those before the first replacement that is unfinished. No run has come further. */
    private final List<Change> changes;

    /**
     * A step that starts, restarts or configures a server.
     *
     * @param position that of its stage
     */
    private record Change(int position, Plan plan, Step step, ServerName server) {
        Action action() {
            return step.action();
        }

        boolean configures() {
            return action().is(Trait.CONFIGURES_SERVER) && plan.scenario().changesTopology();
        }

        /** Somebody may also have deployed that by hand. */
        boolean givesDeclaredConfiguration() {
            return configures() && !plan.hasIntermediateConfiguration();
        }
    }

    /**
     * Prepares the search.
     *
     * @param unreplaced the streams whose replacement is pending or under way
     * @param runsConfigurationOf whether a server proves to run the configuration that a stage gives it
     */
    public ObservedStages(
            List<Stage> stages,
            ClusterSnapshot snapshot,
            Set<StreamId> unreplaced,
            BiPredicate<Stage, ServerName> runsConfigurationOf) {
        this.stages = stages;
        this.snapshot = snapshot;
        this.runsConfigurationOf = runsConfigurationOf;
        changes = IntStream.range(0, stages.size())
                .takeWhile(position -> Stream.ofNullable(stages.get(position).replacement())
                        .noneMatch(replacement -> unreplaced.contains(replacement.stream())))
                .boxed()
                .flatMap(position -> findChanges(position, stages.get(position)))
                .toList();
    }

    private static Stream<Change> findChanges(int position, Stage stage) {
        return Stream.ofNullable(stage.plan())
                .flatMap(plan -> plan.steps().stream()
                        .filter(step -> step.action().is(Trait.NEEDS_DRIVER))
                        .flatMap(step -> Stream.ofNullable(step.action().server())
                                .map(server -> new Change(position, plan, step, server))));
    }

    /**
     * Returns the stages that must not run again: those before one that has evidently begun, and those that change only the
     * configurations of servers which all have them behind them.
     */
    public List<Stage> findPassed() {
        int begun = findLastBegun();
        return IntStream.range(0, stages.size() - 1)
                .filter(position -> position < begun || areConfigurationsPassed(position))
                .mapToObj(stages::get)
                .toList();
    }

    private int findLastBegun() {
        return changes.stream()
                .filter(change -> !change.givesDeclaredConfiguration() && isEvident(change))
                .mapToInt(Change::position)
                .max()
                .orElse(0);
    }

    private boolean areConfigurationsPassed(int position) {
        List<Change> own =
                changes.stream().filter(change -> change.position() == position).toList();
        return !own.isEmpty()
                && own.get(0).plan().scenario().partial()
                && own.stream().allMatch(change -> change.configures() && isReached(change));
    }

    /**
     * Returns a stage with only the restart that was interrupted. Its server is down, and the others have reached all the changes
     * before it.
     */
    public Optional<Stage> findInterruptedRestart() {
        int begun = findLastBegun();
        List<Change> earlier = changes.stream()
                .filter(change -> change.position() >= begun)
                .takeWhile(this::mayBePassed)
                .toList();
        List<Change> candidates =
                earlier.stream().filter(this::mayBeInterrupted).toList();
        if (candidates.stream().map(Change::server).distinct().count() != 1) {
            return Optional.empty();
        }
        Change interrupted = candidates.stream()
                .filter(candidate ->
                        earlier.stream().skip(earlier.indexOf(candidate)).noneMatch(this::isEvident))
                .findFirst()
                .orElse(candidates.get(candidates.size() - 1));
        List<Step> steps = interrupted.plan().steps().stream()
                .filter(step -> step.action().is(Trait.CHECKS_REACHABILITY) || step.equals(interrupted.step()))
                .toList();
        return Optional.of(new Stage(
                new StepId(stages.get(interrupted.position()).id() + "-restart"),
                Stage.Kind.CHANGE_CLUSTER,
                /* view= */ null,
                interrupted.plan().withSteps(steps),
                /* isForecast= */ false));
    }

    /** A server that was removed from the meta group since then must not start on its old store. */
    private boolean mayBeInterrupted(Change change) {
        return change.action().restartedServer() != null
                && !isRunning(change.server())
                && snapshot.meta().mayHaveMember(change.server())
                && change.plan().steps().stream()
                        .filter(step -> step.action().is(Trait.CHECKS_REACHABILITY))
                        .flatMap(step -> step.after().stream())
                        .anyMatch(condition -> condition.reachableServers().contains(change.server()));
    }

    private boolean mayBePassed(Change change) {
        if (change.action().is(Trait.STARTS_SERVER) && change.action().restartedServer() == null) {
            return isRunning(change.server()) || hasJoined(change);
        }
        boolean leavesEvidence = (change.configures() && !mayBeLoadedEarlier(change))
                || change.action().installs() != null;
        return !leavesEvidence || !isRunning(change.server()) || isReached(change);
    }

    /** Only a name that the meta group did not have before shows that its server has been started. */
    private boolean hasJoined(Change start) {
        ServerName server = start.server();
        return start.action().needsEmptyStore()
                && start.action().role() == Role.SERVER
                && snapshot.meta().hasMember(server)
                && start.plan().steps().stream()
                        .map(Step::action)
                        .noneMatch(action -> server.equals(action.stoppedServer()) || action.removedMetaPeer() != null);
    }

    private boolean isReached(Change change) {
        return changes.stream()
                .skip(changes.indexOf(change))
                .filter(later -> later.server().equals(change.server()))
                .anyMatch(this::isEvident);
    }

    private boolean isEvident(Change change) {
        ServerState server = snapshot.server(change.server()).orElse(null);
        if (server == null) {
            return false;
        }
        if (change.action().installs() != null) {
            return change.action().installs().equals(server.version());
        }
        return change.configures()
                && !mayBeLoadedEarlier(change)
                && hasNewDigest(server)
                && runsConfigurationOf.test(stages.get(change.position()), change.server());
    }

    /** With some drivers, any start or reload outside an intermediate stage loads the declared configuration. */
    private boolean mayBeLoadedEarlier(Change change) {
        return change.givesDeclaredConfiguration()
                && changes.stream()
                        .anyMatch(earlier -> earlier.position() < change.position()
                                && earlier.server().equals(change.server())
                                && !earlier.plan().hasIntermediateConfiguration());
    }

    /** The last configuration can have the digest of the first, if only the files that it names are replaced. */
    private boolean hasNewDigest(ServerState server) {
        List<String> first = stages.stream()
                .flatMap(stage -> Stream.ofNullable(stage.plan()))
                .flatMap(plan -> plan.scenario().observed().stream())
                .filter(observed -> observed.server().equals(server.name()))
                .map(ObservedConfiguration::digest)
                .toList();
        return !first.isEmpty()
                && !first.contains("")
                && !first.contains(server.live().configDigest());
    }

    private boolean isRunning(ServerName server) {
        return snapshot.server(server).isPresent();
    }
}
