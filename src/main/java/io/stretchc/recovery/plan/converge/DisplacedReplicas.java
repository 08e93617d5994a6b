package io.stretchc.recovery.plan.converge;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/** The replicas on servers that leave, or lose a tag of their stream's placement, need other servers. */
final class DisplacedReplicas {
    private DisplacedReplicas() {}

    /**
     * Refuses a change that leaves a stream too few servers.
     *
     * @param candidates the number of servers that can hold the stream afterwards
     */
    static Optional<Refusal> refuseUnlessPlaced(
            StreamId stream, int replicas, List<String> tags, List<ServerName> leaving, int candidates) {
        if (candidates >= replicas || leaving.isEmpty()) {
            return Optional.empty();
        }
        String others = candidates == 0
                ? "no other server has"
                : Messages.format("only %s other [server has|servers have]", candidates);
        return Optional.of(Refusal.of(Refusal.Reason.TOO_FEW_SERVERS, """
                Stream `%s` has too few servers. It must move off %s, but %s its placement tags %s.

                In the topology, give another server these tags, or change the stream's placement.""", stream, leaving, others, tags));
    }
}
