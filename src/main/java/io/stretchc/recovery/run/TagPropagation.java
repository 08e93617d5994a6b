package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the meta leader may still place replicas by the former tags of a server. A server reports its new tags
 * as soon as it has reloaded them, but the meta leader learns them only from its next statistics. Nothing shows whether
 * those have arrived.
 */
final class TagPropagation {
    /** A server holds back its statistics for up to a second after its previous ones. The rest is for their way. */
    private static final Duration PROPAGATION_TIME = Duration.ofMillis(1500);

    private final Clock clock;
    private final Map<String, List<String>> tagsByServerId = new HashMap<>();
    private @Nullable ElapsedTimer sinceChange;

    TagPropagation(Clock clock) {
        this.clock = clock;
    }

    /** It must get every snapshot of the run. */
    void recordSnapshot(ClusterSnapshot snapshot) {
        for (ServerState server : snapshot.ownClusterServers()) {
            if (server.jetstream() == ServerState.JetStream.ENABLED) {
                List<String> formerTags = tagsByServerId.put(server.live().id(), server.tags());
                if (formerTags != null && !formerTags.equals(server.tags())) {
                    sinceChange = new ElapsedTimer(clock);
                }
            }
        }
    }

    boolean isUnderWay() {
        return sinceChange != null && !sinceChange.exceeds(PROPAGATION_TIME);
    }
}
