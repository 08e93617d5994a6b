package io.stretchc.recovery.run.resume;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.risk.MemoryLosses;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How far an unfinished plan has come with the servers that it reloads, restarts or upgrades.
 *
 * @param changed those whose step is done
 * @param uncertain those whose step has begun, and has neither ended nor been rolled back
 * @param rolledBack those that have their previous configuration and binary again
 * @param untouched those that no step has reached
 * @param stopped those that any step has stopped or restarted, even without a change
 * @param previousVersion the version that an upgrade replaces; null for a change of configurations
 */
public record ChangedServers(
        SortedSet<ServerName> changed,
        SortedSet<ServerName> uncertain,
        SortedSet<ServerName> rolledBack,
        SortedSet<ServerName> untouched,
        SortedSet<ServerName> stopped,
        @Nullable ServerVersion previousVersion) {

    /** Returns empty if no step has touched a running server. */
    public static Optional<ChangedServers> of(Plan plan, Progress progress) {
        List<Step> steps = plan.steps().stream()
                .filter(step -> changesServer(step.action()))
                .toList();
        var servers = new ChangedServers(
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                plan.steps().stream()
                        .filter(step -> progress.wasCalled(step.id()))
                        .flatMap(step -> MemoryLosses.findStoppedServers(step.action()).stream())
                        .collect(Collectors.toCollection(TreeSet::new)),
                steps.stream()
                        .flatMap(step -> step.action().replacedVersion().stream())
                        .findFirst()
                        .orElse(null));
        steps.forEach(step -> servers.setFor(step, progress).addAll(serversOf(step.action())));
        servers.changed.removeAll(servers.uncertain);
        servers.untouched.removeIf(server -> servers.touched().contains(server));
        return servers.touched().isEmpty() ? Optional.empty() : Optional.of(servers);
    }

    public static boolean areAffectedBy(Plan plan) {
        return plan.steps().stream().anyMatch(step -> changesServer(step.action()));
    }

    private static boolean changesServer(Action action) {
        return action.is(Trait.CONFIGURES_SERVER)
                || action.installs() != null
                || !action.rebootedServers().isEmpty();
    }

    private static List<ServerName> serversOf(Action action) {
        return action.server() == null || !action.restartedServers().isEmpty()
                ? action.restartedServers()
                : List.of(action.server());
    }

    private SortedSet<ServerName> setFor(Step step, Progress progress) {
        if (progress.isDone(step.id())) {
            return changed;
        }
        if (progress.wasRolledBack(step.id())) {
            return rolledBack;
        }
        return progress.wasCalled(step.id()) ? uncertain : untouched;
    }

    private SortedSet<ServerName> touched() {
        var touched = new TreeSet<>(changed);
        touched.addAll(uncertain);
        touched.addAll(rolledBack);
        touched.addAll(stopped);
        return touched;
    }

    /** Returns whether a server has, or may have, something that the others lack. */
    public boolean isHalfApplied() {
        return !changed.isEmpty() || !uncertain.isEmpty();
    }

    /**
     * Describes the servers in sentences.
     *
     * @param snapshot empty if the cluster cannot be observed
     */
    public String describe(Optional<ClusterSnapshot> snapshot) {
        var sentences = new ArrayList<String>();
        List<ServerName> down = touched().stream()
                .filter(server -> snapshot.isPresent() && isDownOrCutOff(server, snapshot.get()))
                .toList();
        if (snapshot.isEmpty()) {
            sentences.add("Which servers run was not checked.");
        }
        if (!down.isEmpty()) {
            sentences.add(Messages.format("Down or cut off: %s.", down));
        }
        if (!changed.isEmpty()) {
            sentences.add(Messages.format("Changed: %s.", changed));
        }
        if (!uncertain.isEmpty()) {
            sentences.add(Messages.format("Possibly changed: %s.", uncertain));
        }
        if (!rolledBack.isEmpty()) {
            sentences.add(Messages.format("Rolled back: %s.", rolledBack));
        }
        if (!untouched.isEmpty()) {
            sentences.add(Messages.format("Not changed: %s.", untouched));
        }
        return String.join(" ", sentences);
    }

    /** The snapshot may have been taken through the server that is cut off. It then shows no other. */
    private static boolean isDownOrCutOff(ServerName server, ClusterSnapshot snapshot) {
        List<ServerName> responding = snapshot.servers().stream()
                .filter(state -> !state.isGreetingOnly())
                .map(ServerState::name)
                .toList();
        return !responding.contains(server)
                || (responding.size() == 1 && snapshot.meta().size() > 1);
    }
}
