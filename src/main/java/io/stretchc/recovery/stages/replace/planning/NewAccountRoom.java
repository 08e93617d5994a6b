package io.stretchc.recovery.stages.replace.planning;

import io.stretchc.cluster.snapshot.AssetLimits;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.stages.replace.AccountMove;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import java.util.List;
import java.util.Optional;

/** Finds why the account to which a stream moves cannot take it, with the limits that the topology gives it. */
record NewAccountRoom(ResolvedTopology topology, ClusterSnapshot snapshot) {
    /**
     * Returns the limit that the stream would exceed, as a clause.
     *
     * @param bytes what one replica holds or reserves
     */
    Optional<String> explainExcess(PendingReplacement pending, long bytes) {
        StreamState moved = pending.forecast();
        var limits = new JetStreamLimits(topology.source(), snapshot);
        List<StreamState> others = snapshot.streams().stream()
                .filter(stream -> stream.account().equals(moved.account())
                        && !pending.parts().contains(stream))
                .toList();
        String storage = moved.config().storage();
        boolean passesFiles =
                !AccountMove.canArchive(storage, snapshot.oldestVersion().orElseThrow());
        int copies = pending.replacement().usesMirror() && !passesFiles ? 2 : 1;
        int replicas = moved.config().replicas();
        return limits.account(moved.account())
                .map(account -> account.withUsageOf(others))
                .flatMap(account -> account.explainExcessOfNewStreams(copies, replicas, storage, bytes)
                        .or(() -> passesFiles
                                ? account.explainExcessOfNewStreams(2, replicas, "file", (bytes + 1) / 2)
                                : Optional.empty()))
                .or(() -> explainExcessOfAssets(moved, limits.assetLimits(moved.account(), replicas)));
    }

    private static Optional<String> explainExcessOfAssets(StreamState moved, AssetLimits limits) {
        long maxBytes = moved.config().parsed().maxBytes();
        long allowed = moved.config().isMemoryStorage() ? limits.maxMemoryStreamBytes() : limits.maxFileStreamBytes();
        if (limits.requiresMaxBytes() && maxBytes <= 0) {
            return Optional.of("it requires `max_bytes`, which the stream does not have yet");
        }
        if (allowed > 0 && maxBytes > allowed) {
            return Optional.of(
                    Messages.format("it allows a `max_bytes` of %s, and the stream has %s", allowed, maxBytes));
        }
        if (limits.maxConsumers() > 0 && moved.consumers().size() > limits.maxConsumers()) {
            return Optional.of(Messages.format("it allows %s [consumer|consumers] of a stream", limits.maxConsumers()));
        }
        return moved.consumers().stream()
                .filter(consumer -> limits.maxAckPending() > 0
                        && JsonText.parseOrMissing(consumer.json())
                                        .path("max_ack_pending")
                                        .asLong()
                                > limits.maxAckPending())
                .findFirst()
                .map(consumer -> Messages.format(
                        "its `max_ack_pending` of %s is below that of consumer `%s`",
                        limits.maxAckPending(), consumer.name()));
    }
}
