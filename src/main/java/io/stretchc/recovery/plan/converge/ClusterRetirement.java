package io.stretchc.recovery.plan.converge;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A plan that retires a cluster configures the servers last, so no stream can use their new tags or gateways. */
final class ClusterRetirement {
    private ClusterRetirement() {}

    /**
     * Refuses a retirement that is combined with such changes.
     *
     * @param currentTags the tags of the servers that stay
     */
    static Optional<Refusal> refuseUnlessAlone(
            List<ServerName> leaving,
            List<ServerModel> ofNewClusters,
            Map<ServerName, List<String>> currentTags,
            Function<ServerName, List<String>> finalTags) {
        boolean keepsTags = currentTags.entrySet().stream()
                .allMatch(server -> Tag.areEquivalent(finalTags.apply(server.getKey()), server.getValue()));
        if (keepsTags && ofNewClusters.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                A plan that retires a cluster cannot also add one, or change the tags of servers.
                Apply those changes first, while the topology still declares %s.""", leaving));
    }
}
