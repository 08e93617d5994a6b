package io.stretchc.drill.random;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Optional;

/** Finds the tags with which a drill pins a stream to a site. */
public final class SiteTags {
    private SiteTags() {}

    /** Finds a tag that all voters among the given servers have, and no other voter has. */
    public static Optional<String> findExclusive(ClusterModel cluster, List<ServerName> servers) {
        List<ServerModel> voters = cluster.voters();
        return voters.stream()
                .flatMap(voter -> voter.tags().stream())
                .sorted()
                .filter(tag -> voters.stream().allMatch(v -> v.tags().contains(tag) == servers.contains(v.name())))
                .findFirst();
    }
}
