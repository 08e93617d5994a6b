package io.stretchc.change.baseline;

import io.stretchc.change.diff.ServerChange;
import io.stretchc.cluster.safety.LoadCheck;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Upgrades;
import java.util.List;
import java.util.stream.Stream;

/**
 * The parts of an edit without which restarted servers would not work.
 *
 * @param version the one with which they restart
 */
record Prerequisites(ResolvedTopology target, ClusterSnapshot snapshot, ServerVersion version) {
    /** Returns whether a server could not run that version with the configuration that it has now, which some drivers keep. */
    boolean include(List<ServerChange> changes) {
        return changes.stream()
                .anyMatch(change -> snapshot.server(change.name())
                        .filter(server -> change.settings().stream()
                                .anyMatch(setting -> mustPrecede(setting.change(), server.version())))
                        .isPresent());
    }

    /** The topology suits the version, so whatever an older one does not know is among the removed settings. */
    private boolean mustPrecede(SettingChange change, ServerVersion running) {
        if (Upgrades.isUpgrade(version, running)) {
            return change.how() == SettingChange.How.REMOVED || change.kind().startsWith("feature_flags");
        }
        return change.kind().equals("max_connections")
                && ServerFact.NO_CONNECTIONS_BELOW_ONE.isTrueFor(version)
                && !ServerFact.NO_CONNECTIONS_BELOW_ONE.isTrueFor(running);
    }

    /** Returns the declared streams that a server with its declared limits would not load as they are, or not with all consumers. */
    List<StreamId> findStreams() {
        var check = new LoadCheck(target.source(), snapshot);
        return target.source().streamEntries().stream()
                .map(StreamId::of)
                .filter(id -> id.in(snapshot)
                        .filter(stream -> stream.config().isKnown()
                                && findStarts(stream).anyMatch(start -> isRejected(stream, start, check)))
                        .isPresent())
                .toList();
    }

    private Stream<LoadCheck.Start> findStarts(StreamState stream) {
        return target.backbone().servers().stream()
                .filter(server -> stream.replicaOn(server.name()).isPresent())
                .map(server -> new LoadCheck.Start(server.name(), version, ServerLimits.declaredBy(server)));
    }

    private static boolean isRejected(StreamState stream, LoadCheck.Start start, LoadCheck check) {
        return !check.checkStream(start, stream).isEmpty()
                || stream.consumers().stream()
                        .anyMatch(consumer ->
                                !check.checkConsumer(start, stream, consumer).isEmpty());
    }
}
