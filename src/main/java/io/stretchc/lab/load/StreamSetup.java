package io.stretchc.lab.load;

import io.stretchc.lab.ledger.StreamKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream that a load publishes to.
 *
 * @param subjects the subjects to create it with; ignored if it exists
 * @param tags the placement tags to create it with; may be empty
 * @param cluster the cluster of a super-cluster to create it in; null for any
 * @param hasConsumer whether the load also consumes it
 */
public record StreamSetup(
        String name,
        StreamKind kind,
        List<String> subjects,
        int replicas,
        List<String> tags,
        @Nullable String cluster,
        boolean createIfMissing,
        boolean hasConsumer) {}
