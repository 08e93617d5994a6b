package io.stretchc.change.baseline;

import io.stretchc.compiler.resolve.ResolvedTopology;
import java.time.Instant;
import java.util.Optional;

/** The earlier revisions of a topology file in version control. */
public interface TopologyRevisions {
    /** Returns the name of the revision that was current at a time; empty if it still is, or there was none. */
    Optional<String> findSupersededRevisionAt(Instant time);

    /** Reads a revision; empty if this version of stretchc finds errors in it. */
    Optional<ResolvedTopology> read(String revision);
}
