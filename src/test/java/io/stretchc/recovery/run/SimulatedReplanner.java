package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.UnsettledGroups;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.resume.Replanner;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Observes a simulated cluster as {@code plan} does, and uses the options with which its scenario was planned. */
public final class SimulatedReplanner implements Replanner {
    private final SimulatedRun run;
    private boolean isObserving;

    public SimulatedReplanner(SimulatedRun run) {
        this.run = run;
    }

    Scenario scenario() {
        return run.scenario().plan().scenario();
    }

    boolean isObserving() {
        return isObserving;
    }

    private ClusterSnapshot takeSnapshot() throws QueryFault {
        isObserving = true;
        try {
            return UnsettledGroups.observeAndConfirm(run.cluster()::pause, run.cluster()::look);
        } finally {
            isObserving = false;
        }
    }

    @Override
    public PlanInput observe() throws QueryFault {
        Plan model = run.scenario().plan();
        var backups = new TreeMap<StreamId, Backup>();
        for (LossEntry loss : model.losses()) {
            Optional.ofNullable(loss.backup()).ifPresent(backup -> backups.put(loss.id(), backup));
        }
        ClusterSnapshot snapshot = takeSnapshot();
        return new PlanInput(
                        run.scenario().topology(),
                        model.topology(),
                        snapshot,
                        model.snapshot(),
                        model.strategy().technique(),
                        backups,
                        List.of())
                .withoutCredentialsFor(model.accountsWithoutCredentials());
    }

    @Override
    public EndCheck endCheckFor(Plan successor) {
        return run.endCheck(successor);
    }
}
