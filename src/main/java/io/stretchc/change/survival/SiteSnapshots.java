package io.stretchc.change.survival;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.state.SiteState;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The snapshots that a command has of mirrored clusters: of none, one or both sites. */
public record SiteSnapshots(SortedMap<SiteName, ClusterSnapshot> bySite) {
    public static final SiteSnapshots NONE = new SiteSnapshots(Collections.emptySortedMap());

    public static SiteSnapshots of(SiteName site, ClusterSnapshot snapshot) {
        return new SiteSnapshots(new TreeMap<>(Map.of(site, snapshot)));
    }

    public Optional<ClusterSnapshot> find(SiteName site) {
        return Optional.ofNullable(bySite.get(site));
    }

    public Optional<ServerVersion> oldestVersion() {
        return bySite.values().stream()
                .flatMap(snapshot -> snapshot.oldestVersion().stream())
                .min(Comparator.naturalOrder());
    }

    /** Returns the roles that the observed sites have recorded, or else those that the topology asks for. */
    public SiteRoles rolesOf(MirroredTopology topology) {
        return bySite.entrySet().stream()
                .flatMap(entry -> SiteState.of(entry.getKey(), entry.getValue()).roles().stream())
                .filter(roles -> topology.sites().contains(roles.primary()))
                .max(Comparator.comparingLong(SiteRoles::epoch))
                .orElse(SiteRoles.initial(topology.mirroring().primary()));
    }
}
