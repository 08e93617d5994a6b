package io.stretchc.compiler.resolve;

import io.stretchc.language.diag.Path;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A topology with every default filled in.
 *
 * @param doubts the parts in which the schema found faults
 */
public record ResolvedTopology(Topology source, ClusterModel backbone, List<ClusterModel> leafClusters, Doubts doubts) {
    /** The same topology with other streams. */
    public ResolvedTopology withStreams(Collection<StreamSpec> streams) {
        return new ResolvedTopology(source.withStreams(streams), backbone, leafClusters, doubts);
    }

    /** Returns this topology with further standby servers, except those that it has already by name and role. */
    public ResolvedTopology withStandbys(List<ServerModel> standbys) {
        var reserves = new ArrayList<>(backbone.reserves());
        for (ServerModel standby : standbys) {
            if (reserves.stream().noneMatch(r -> r.name().equals(standby.name()) && r.role() == standby.role())) {
                reserves.add(standby);
            }
        }
        return new ResolvedTopology(source, backbone.withReserves(reserves), leafClusters, doubts);
    }

    /** Returns whether the servers of a cluster are unknown, because the schema refused the part that lists them. */
    public boolean membersUnclear(ClusterModel cluster) {
        return cluster.path().equals(backbone.path())
                ? source.sites().isEmpty() || doubts.aboutEntries(Path.ROOT.child("sites"))
                : doubts.aboutKeys(cluster.path());
    }

    /** Every name that a server of the backbone has, is to have, or had before it was replaced. */
    public List<ServerName> everyName() {
        var names = new TreeSet<ServerName>();
        backbone.all().forEach(m -> names.add(m.name()));
        for (Site site : source.sites()) {
            for (ServerSpec spec : site.servers()) {
                for (int g = 0; g <= spec.generation(); g++) {
                    names.add(spec.nameIn(g));
                }
            }
        }
        return List.copyOf(names);
    }

    /** The backbone, then the leaf clusters. */
    public List<ClusterModel> clusters() {
        return Stream.concat(Stream.of(backbone), leafClusters.stream()).toList();
    }
}
