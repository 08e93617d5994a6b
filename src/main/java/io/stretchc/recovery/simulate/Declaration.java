package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Topology;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link World} that comes from the topology, and that no step changes.
 *
 * @param uniquePrefix the prefix of the tag that must differ between the replicas of a stream; empty if there is none
 * @param servers the servers that should run
 * @param topology the source of declared streams and placements; null for a world without any
 */
public record Declaration(
        String uniquePrefix,
        SortedSet<ServerName> servers,
        @Nullable Topology topology) {}
