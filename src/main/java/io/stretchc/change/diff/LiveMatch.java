package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.membership.RunningStandbys;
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
    /** The kind of change that only says that an unknown difference may be the encryption key. */
    private static final String UNVERIFIED_KEY = "jetstream.encryption_unverified";

    /** What the reports of a server prove. */
    public enum Verdict {
        /** Its digest is that of the compiled configuration. */
        CONFIRMED,
        /** Its fingerprints and the settings that it reports match. The digest is missing, or cannot be computed here. */
        IDENTIFIED,
        /** The settings that it reports match, and nothing is known of the others. */
        UNCONFIRMED,
        /** Its digest, a fingerprint or a setting that it reports differs. */
        CONTRADICTED
    }

    /** Compares each server of the topology that runs. A stand-in is compared with its own configuration. */
    public static Map<ServerName, LiveMatch> of(
            TopologyComparison topologyComparison, ClusterSnapshot snapshot, ResolvedTopology topology) {
        var comparison = new SnapshotComparison(
                topologyComparison, snapshot, RunningStandbys.withStandInsAsServers(topology, snapshot), null);
        var matches = new TreeMap<ServerName, LiveMatch>();
        for (ServerChange change : comparison.servers()) {
            if (change.effect() != Effect.NEW && change.effect() != Effect.GONE) {
                matches.put(change.name(), new LiveMatch(verdictOn(change, comparison), change));
            }
        }
        return matches;
    }

    private static Verdict verdictOn(ServerChange change, SnapshotComparison comparison) {
        if (!change.settings().stream().allMatch(UnreportedChanges.UNIDENTIFIED::equals)) {
            return Verdict.CONTRADICTED;
        }
        if (comparison.isPartial(change.name())) {
            return Verdict.UNCONFIRMED;
        }
        return comparison.isIdentified(change.name()) ? Verdict.IDENTIFIED : Verdict.CONFIRMED;
    }

    /** Returns whether the digest or the fingerprints show that the server has loaded the compiled configuration. */
    public boolean isProven() {
        return verdict == Verdict.CONFIRMED || verdict == Verdict.IDENTIFIED;
    }

    /** Returns the differences in the settings that the server reports. */
    public List<SettingChange> reportedDifferences() {
        return difference.settings().stream()
                .map(ClassifiedChange::change)
                .filter(change -> !isUnreported(change))
                .toList();
    }

    private static boolean isUnreported(SettingChange change) {
        return change.kind().equals(SnapshotComparison.DIGEST) || change.kind().equals(UNVERIFIED_KEY);
    }

    /** Returns whether the digest or a fingerprint differs although every reported setting matches. */
    public boolean differsOnlyByDigest() {
        return verdict == Verdict.CONTRADICTED && reportedDifferences().isEmpty();
    }

    /** Adds the observed differences to a change that was worked out from files. */
    public ServerChange addTo(ServerChange declared) {
        if (difference.effect() == Effect.IMPOSSIBLE) {
            return difference;
        }
        if (verdict == Verdict.UNCONFIRMED && declared.effect() != Effect.NONE) {
            return declared; // The server loads its fingerprints with that change.
        }
        return declared.withSettings(difference.settings());
    }

    /** Returns a change without the reload that only makes a server report its fingerprints. */
    public static ServerChange withoutIdentification(ServerChange change) {
        return change.settings().equals(List.of(UnreportedChanges.UNIDENTIFIED))
                ? ServerChange.ofSettings(change.name(), change.cluster(), List.of(), change.accountSettings())
                : change;
    }

    /** Like {@link #addTo}, for a change of files that explains a different digest or fingerprint. */
    public ServerChange addReportedTo(ServerChange declared) {
        if (verdict != Verdict.CONTRADICTED || difference.effect() == Effect.IMPOSSIBLE) {
            return addTo(declared);
        }
        return differsOnlyByDigest()
                ? declared
                : declared.withSettings(difference.settings().stream()
                        .filter(setting -> !isUnreported(setting.change()))
                        .toList());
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
