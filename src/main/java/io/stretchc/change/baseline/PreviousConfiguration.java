package io.stretchc.change.baseline;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ServerConf;
import java.util.List;

/** What is known of the configuration that the servers ran before a change, beyond what they report themselves. */
public sealed interface PreviousConfiguration {
    /** Only the settings and digests that the servers report are known. */
    record Unknown() implements PreviousConfiguration {}

    /**
     * Configuration files that the operator says the servers run.
     *
     * @param name the argument of {@code --from}, for messages
     */
    record ConfigurationFiles(String name, List<ServerConf> files) implements PreviousConfiguration {}

    /**
     * A topology that the operator says the servers run. Each server is checked against it.
     *
     * @param name the argument of {@code --from}, for messages
     */
    record ClaimedTopology(String name, ResolvedTopology topology, TopologyRevisions revisions)
            implements PreviousConfiguration {}

    /**
     * The topology that stretchc itself last applied to a local cluster. It is trusted without a check.
     *
     * @param begun the topologies that were applied in part since; any server may run one of them instead
     */
    record AppliedTopology(ResolvedTopology topology, List<ResolvedTopology> begun) implements PreviousConfiguration {}
}
