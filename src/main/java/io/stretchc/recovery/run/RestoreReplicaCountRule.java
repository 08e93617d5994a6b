package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the {@link RescaleStreamRule} of finished steps at the verification. After a move, a stream's next leader can
 * count two of three replicas (2.10.27).
 */
final class RestoreReplicaCountRule implements RepairRule {
    /** Each repair takes two calls. */
    private static final int MAX_CALLS = 6;

    private final ApplySession session;

    /** For each stream, the rule of the last step that awaited its replicas. */
    private final Map<StreamId, RescaleStreamRule> rules = new LinkedHashMap<>();

    private int calls;

    RestoreReplicaCountRule(ApplySession session) {
        this.session = session;
        for (Step step : session.plan().steps()) {
            StreamId stream = step.action().stream();
            if (stream != null
                    && step.action().awaitsReplication()
                    && session.plan().hasCredentialsFor(stream)) {
                rules.put(stream, new RescaleStreamRule(session, step, stream, snapshot -> false, snapshot -> false));
            }
        }
    }

    @Override
    public Policy policy() {
        return RescaleStreamRule.POLICY;
    }

    @Override
    public Optional<Request> findRepair(ClusterSnapshot snapshot) {
        return calls >= MAX_CALLS
                ? Optional.empty()
                : rules.values().stream()
                        .flatMap(rule -> rule.findRepair(snapshot).stream())
                        .findFirst();
    }

    /** Without a repair in the journal, a stream with fewer replicas was scaled down by its owner. */
    @Override
    public Optional<Request> findCompletion(ClusterSnapshot snapshot) {
        return rules.values().stream()
                .filter(rule -> session.progress.hasRepair(rule.step().id(), RepairKind.RESCALE_STREAM))
                .flatMap(rule -> rule.findCompletion(snapshot).stream())
                .findFirst();
    }

    @Override
    public boolean isSettling(ClusterSnapshot snapshot) {
        return findRepair(snapshot).isPresent();
    }

    @Override
    public void beforeCall() {
        calls++;
    }
}
