package io.stretchc.recovery.run.watch;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the meta leader may still place replicas by the former tags of a server. A server reports its new tags
 * as soon as it has reloaded them or has restarted, but the meta leader learns them only from its next statistics. No
 * response shows which tags the meta leader knows.
 */
public final class TagPropagation {
    /** A server holds back its statistics for up to a second after its previous ones. The rest is for their way. */
    private static final Duration PROPAGATION_TIME = Duration.ofMillis(1500);

    private final Clock clock;
    private final Map<ServerName, List<String>> tagsByServer = new HashMap<>();
    private @Nullable ElapsedTimer sinceChange;

    public TagPropagation(Clock clock) {
        this.clock = clock;
    }

    /** It must get every snapshot of the run. */
    public void recordSnapshot(ClusterSnapshot snapshot, Plan plan) {
        for (ServerState server : snapshot.ownClusterServers()) {
            if (server.jetstream() == ServerState.JetStream.ENABLED) {
                List<String> formerTags = tagsByServer.put(server.name(), server.tags());
                boolean mayHaveChanged = formerTags == null
                        ? plan.steps().stream().anyMatch(step -> hasGivenTags(step, server.name(), snapshot))
                        : !formerTags.equals(server.tags());
                if (mayHaveChanged) {
                    sinceChange = new ElapsedTimer(clock);
                }
            }
        }
    }

    /** An earlier run or the operator may have done such a step a moment ago. */
    private static boolean hasGivenTags(Step step, ServerName server, ClusterSnapshot snapshot) {
        return server.equals(step.action().server())
                && (step.action().is(Trait.RETAGS_SERVER) || step.action().is(Trait.CONFIGURES_SERVER))
                && step.after().stream().allMatch(condition -> condition.holds(snapshot));
    }

    public boolean isUnderWay() {
        return sinceChange != null && !sinceChange.exceeds(PROPAGATION_TIME);
    }
}
