package io.stretchc.recovery.run.calls;

import static io.stretchc.recovery.run.calls.JetStreamApi.SYSTEM_ACCOUNT;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.recovery.steps.UnsafeMove;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds out before a run whether the move of a {@link SingleReplicaChange} would be refused for lack of a connection to another server. */
public record MovePreflight(Cluster cluster, ClusterSnapshot snapshot) {
    private record Route(ServerName avoided, String account) {}

    /** Returns the refusal. A failover gets none, since its other steps must not wait for one stream. */
    public Optional<String> findRefusal(Plan plan, Progress progress, @Nullable StepId pauseAfter) throws QueryFault {
        if (PlanGoal.of(plan).isFailover()) {
            return Optional.empty();
        }
        var tried = new HashSet<Route>();
        for (Step step : findPredictableSteps(plan, progress, pauseAfter)) {
            StreamId stream = step.action().stream();
            Optional<ServerState> holder = SingleReplicaChange.findHolder(step.action(), snapshot, plan.version());
            if (stream == null
                    || holder.isEmpty()
                    || !UnsafeMove.isMadeBy(step.action(), 1, plan.version())
                    || hasItsResult(step)) {
                continue;
            }
            List<String> accounts = step.action().is(Trait.USES_SYSTEM_ACCOUNT)
                    ? List.of(SYSTEM_ACCOUNT)
                    : List.of(SYSTEM_ACCOUNT, stream.account());
            for (String account : accounts) {
                if (tried.add(new Route(holder.get().name(), account)) && !canConnect(holder.get(), account)) {
                    return Optional.of(SingleReplicaChange.describeMissingConnection(stream, holder.get()));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the pending steps of this run before which it changes neither a server nor their stream. */
    private static List<Step> findPredictableSteps(Plan plan, Progress progress, @Nullable StepId pauseAfter) {
        var steps = new ArrayList<Step>();
        var changedStreams = new HashSet<StreamId>();
        for (Step step : plan.steps()) {
            Action action = step.action();
            if (progress.isDone(step.id())) {
                continue;
            }
            if (action.is(Trait.NEEDS_DRIVER) || action.is(Trait.CHANGES_MEMBERS)) {
                break;
            }
            StreamId stream = action.stream();
            if (stream != null && changedStreams.add(stream)) {
                steps.add(step);
            }
            if (step.id().equals(pauseAfter)) {
                break;
            }
        }
        return steps;
    }

    private boolean hasItsResult(Step step) {
        return !step.after().isEmpty() && step.after().stream().allMatch(condition -> condition.holds(snapshot));
    }

    private boolean canConnect(ServerState avoided, String account) throws QueryFault {
        Optional<Cluster.Lease> lease = cluster.connectApartFrom(avoided, account);
        lease.ifPresent(Cluster.Lease::close);
        return lease.isPresent();
    }
}
