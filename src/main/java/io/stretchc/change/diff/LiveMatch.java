package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.RunningStandbys;
import io.stretchc.compiler.compile.ClaimLimit;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Whether a running server has the configuration that a topology compiles to. Versions are not compared.
 *
 * @param difference the change that would give the server that configuration, as far as the server reports it
 */
public record LiveMatch(Verdict verdict, ServerChange difference) {
    /** What the reports of a server prove. */
    public enum Verdict {
        /** Its digest is that of the compiled configuration. */
        CONFIRMED,
        /** The settings that it reports match, but it has no digest, or the compiled one cannot be computed here. */
        UNCONFIRMED,
        /** Its digest or a setting that it reports differs. */
        CONTRADICTED
    }

    /** Compares each server of the topology that runs. A stand-in is compared with its own configuration. */
    public static Map<ServerName, LiveMatch> of(
            TopologyComparison topologyComparison, ClusterSnapshot snapshot, ResolvedTopology topology) {
        var comparison = new SnapshotComparison(
                topologyComparison, snapshot, RunningStandbys.withStandInsAsServers(topology, snapshot), null);
        var matches = new TreeMap<ServerName, LiveMatch>();
        for (ServerChange change : comparison.servers()) {
            if (change.effect() == Effect.NONE) {
                Verdict verdict = comparison.isPartial(change.name()) ? Verdict.UNCONFIRMED : Verdict.CONFIRMED;
                matches.put(change.name(), new LiveMatch(verdict, change));
            } else if (change.effect() != Effect.NEW && change.effect() != Effect.GONE) {
                matches.put(change.name(), new LiveMatch(Verdict.CONTRADICTED, change));
            }
        }
        return matches;
    }

    /** Returns the differences in the settings that the server reports. */
    public List<SettingChange> reportedDifferences() {
        return difference.settings().stream()
                .map(ClassifiedChange::change)
                .filter(change -> !change.kind().equals(SnapshotComparison.DIGEST))
                .toList();
    }

    /** Returns whether the digest differs although every reported setting matches. */
    public boolean differsOnlyByDigest() {
        return verdict == Verdict.CONTRADICTED && reportedDifferences().isEmpty();
    }

    /** Adds the observed differences to a change that was worked out from files. */
    public ServerChange addTo(ServerChange declared) {
        if (difference.effect() == Effect.IMPOSSIBLE) {
            return difference;
        }
        return declared.withSettings(difference.settings());
    }

    /** Returns whether a server runs a compiled configuration, with the {@link ClaimLimit} of the Kubernetes driver. */
    public static boolean matchesWithClaimLimit(
            ResolvedTopology topology,
            ServerState server,
            String compiled,
            String accounts,
            UnaryOperator<@Nullable String> environment) {
        return topology.source().lifecycle().kind() == Lifecycle.Kind.KUBERNETES
                && ConfigDigest.of(
                                ClaimLimit.addTo(compiled, server.live().usage().storageLimit()), accounts, environment)
                        .filter(digest -> digest.equals(server.live().configDigest()))
                        .isPresent();
    }
}
