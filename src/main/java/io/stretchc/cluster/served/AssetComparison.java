package io.stretchc.cluster.served;

import io.stretchc.cluster.served.ServedStream.Consumer;
import io.stretchc.cluster.served.ServedStream.Contents;
import io.stretchc.cluster.served.ServedStream.Copies;
import io.stretchc.cluster.served.ServedStream.Position;
import io.stretchc.cluster.served.Shortfall.Kind;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The part of a {@link ServedComparison} that is about streams and consumers. An instance compares once. */
final class AssetComparison {
    private final ServedComparison input;
    private final ServerName server;
    private final ClusterSnapshot snapshot;
    private final Removals removals;
    private final boolean hasRestarted;
    private final @Nullable ServerHealth health;
    private final boolean checksAllAssets;
    private final Map<AssetId, String> healthErrors = new HashMap<>();
    private final Map<AssetId, ServedStream> presentStreams = new HashMap<>();
    private final boolean hasKeptStore;
    private final List<Shortfall> found = new ArrayList<>();

    AssetComparison(ServedComparison input) {
        this.input = input;
        this.server = input.before().server();
        this.snapshot = input.snapshot();
        this.removals = input.removals();
        this.hasRestarted = !input.before().process().equals(input.after().process());
        this.health =
                snapshot.server(server).map(state -> state.live().health()).orElse(null);
        this.checksAllAssets = snapshot.server(server)
                .filter(state -> ServerFact.HEALTH_CHECK_CHANGES_NOTHING.isTrueFor(state.version()))
                .isPresent();
        input.after().streams().forEach(stream -> presentStreams.put(stream.id(), stream));
        this.hasKeptStore = input.before().streams().stream().anyMatch(this::isStillOnDisk);
        if (health != null) {
            health.errors()
                    .forEach(error -> healthErrors.put(
                            new AssetId(error.account(), error.stream(), error.consumer()), error.text()));
        }
    }

    List<Shortfall> findShortfalls() {
        for (ServedStream earlier : input.before().streams()) {
            ServedStream stream = presentStreams.get(earlier.id());
            if (isDiscardedAsPlanned(earlier.copies())) {
                continue;
            }
            if (stream == null) {
                checkAbsence(earlier.id(), earlier.copies());
            } else if (!wasReplaced(earlier.id(), earlier.identity(), stream.identity())) {
                compareMessages(earlier, stream);
                compareConsumers(earlier, stream);
            }
        }
        return found;
    }

    private boolean isDiscardedAsPlanned(Copies copies) {
        return hasRestarted && copies == Copies.ONLY_IN_MEMORY;
    }

    private boolean isStillOnDisk(ServedStream earlier) {
        ServedStream stream = presentStreams.get(earlier.id());
        return stream != null
                && earlier.copies() == Copies.ONLY_ON_DISK
                && earlier.identity().equals(stream.identity());
    }

    /**
     * An application can delete a stream or consumer, and create another of the same name. But many also create what
     * they miss, which must not hide a loss.
     */
    private boolean wasReplaced(AssetId asset, String earlierIdentity, String identity) {
        if (earlierIdentity.isEmpty() || identity.isEmpty()) {
            return removals.wasDeleted(asset);
        }
        boolean mayBeUnseen = !sawAllRequests() && (hasKeptStore || !snapshot.hasNoMetaGroup());
        return !earlierIdentity.equals(identity) && (removals.wasDeleted(asset) || mayBeUnseen);
    }

    /** What the cluster still assigns to the server is missing. For the rest, only a client's request is an excuse. */
    private void checkAbsence(AssetId asset, Copies copies) {
        List<Member> members = asset.membersIn(snapshot);
        boolean isAssigned = healthErrors.containsKey(asset) || members.stream().anyMatch(member -> member.is(server));
        boolean hasMoved = !members.isEmpty();
        if (isAssigned || !(hasMoved || removals.wasDeleted(asset) || mayHaveBeenDeletedUnseen(copies))) {
            reportMissing(asset);
        }
    }

    /**
     * A server fails its health check for whatever is assigned to it and not loaded. A standalone one does so only for
     * what is in its store, so another stream must show that it still has that.
     */
    private boolean mayHaveBeenDeletedUnseen(Copies copies) {
        if (sawAllRequests()) {
            return false;
        }
        if (copies == Copies.REPLICATED) {
            return true; // The other servers no longer have it either.
        }
        if (snapshot.hasNoMetaGroup()) {
            return hasKeptStore
                    && input.now().apiRequests() > 0
                    && removals.coverage() == Removals.Coverage.UNTIL_RESTART;
        }
        boolean areAllPeersUp = snapshot.voters().size() >= snapshot.meta().size();
        return checksAllAssets
                && health != null
                && health.answered()
                && health.errors().isEmpty()
                && areAllPeersUp;
    }

    private boolean sawAllRequests() {
        return switch (removals.coverage()) {
            case COMPLETE -> true;
            case UNTIL_RESTART -> !hasRestarted || input.now().apiRequests() == 0;
            case PARTIAL -> false;
        };
    }

    private void reportMissing(AssetId asset) {
        String error = Optional.ofNullable(healthErrors.get(asset))
                .map(text -> " (" + Messages.sanitizeSentence(text) + ")")
                .orElse("");
        found.add(new Shortfall(Kind.MISSING, asset.describe() + " is not loaded" + error));
    }

    private void compareMessages(ServedStream earlier, ServedStream stream) {
        if (input.planned().streamsAtRisk().contains(stream.id())) {
            return;
        }
        Contents had = earlier.contents();
        Contents has = stream.contents();
        if (earlier.copies() == Copies.REPLICATED || stream.copies() == Copies.REPLICATED) {
            compareWithLeader(stream, had.lastSequence());
        } else if (has.lastSequence() < had.lastSequence()) {
            reportLoss(
                    stream.id(),
                    Messages.format(
                            "has lost messages: its last sequence was %s, and is %s",
                            had.lastSequence(), has.lastSequence()));
        } else if (hasReusedSequences(had, has)) {
            reportLoss(
                    stream.id(),
                    Messages.format("has lost its %s [message|messages], and has begun again", had.messages()));
        } else {
            compareRemovedMessages(earlier, stream);
        }
    }

    /** A stream that began again on an empty store may already have passed its former last sequence. */
    private static boolean hasReusedSequences(Contents had, Contents has) {
        return had.messages() > 0
                && has.firstSequence() <= had.lastSequence()
                && had.lastTime() != null
                && has.firstTime() != null
                && has.firstTime().isAfter(had.lastTime());
    }

    /** Whether replicas have the same messages is for the verification, which compares them with each other. */
    private void compareWithLeader(ServedStream stream, long formerLastSequence) {
        Optional<StreamState> state = snapshot.stream(stream.account(), stream.name());
        long ofLeader = state.flatMap(
                        observed -> observed.replicaOn(observed.live().leader()))
                .map(StreamState.Replica::lastSequence)
                .orElse(0L);
        long expected = Math.min(formerLastSequence, ofLeader);
        if (stream.contents().lastSequence() < expected) {
            found.add(new Shortfall(
                    Kind.BEHIND,
                    stream.id().describe() + " "
                            + Messages.format(
                                    "is at sequence %s of %s", stream.contents().lastSequence(), expected)));
        }
    }

    private void compareRemovedMessages(ServedStream earlier, ServedStream stream) {
        long removed = stream.contents().countRemoved() - earlier.contents().countRemoved();
        if (removed <= 0 || removals.reduced().contains(stream.id()) || removals.wasDeleted(stream.id())) {
            return;
        }
        var retention = new RetentionBound(
                earlier,
                stream,
                Objects.requireNonNull(input.now().configs().get(stream.id())),
                input.now().time());
        if (retention.explains(removed, consumer -> removals.wasDeleted(earlier.idOf(consumer)))) {
            return;
        }
        if (sawAllRequests()) {
            reportLoss(
                    stream.id(),
                    Messages.format(
                            "has lost %s of its %s [message|messages], which no client has removed",
                            removed, earlier.contents().messages()));
        } else {
            found.add(new Shortfall(
                    Kind.UNCHECKED,
                    Messages.format("whether a client has removed the %s [message|messages] that", removed) + " "
                            + stream.id().describe() + " no longer has"));
        }
    }

    private void compareConsumers(ServedStream earlier, ServedStream stream) {
        var present = new HashMap<String, Consumer>();
        stream.consumers().forEach(consumer -> present.put(consumer.name(), consumer));
        for (Consumer had : earlier.consumers()) {
            AssetId id = earlier.idOf(had);
            Consumer has = present.get(had.name());
            if (isDiscardedAsPlanned(had.copies())) {
                continue;
            }
            if (has == null) {
                if (!had.expires() || healthErrors.containsKey(id)) {
                    checkAbsence(id, had.copies());
                }
            } else if (mustKeepPosition(id, had, has)) {
                comparePositions(id, had, has);
            }
        }
    }

    private boolean mustKeepPosition(AssetId id, Consumer earlier, Consumer consumer) {
        boolean mayHaveExpired = earlier.expires() && !earlier.identity().equals(consumer.identity());
        return !mayHaveExpired && !removals.wasDeleted(id) && !wasReplaced(id, earlier.identity(), consumer.identity());
    }

    /** Either number alone can fall in a restart: a server does not save how far it has skipped ahead. */
    private void comparePositions(AssetId id, Consumer earlier, Consumer consumer) {
        Position had = earlier.position();
        Position has = consumer.position();
        boolean isOnlyReplica = earlier.copies() != Copies.REPLICATED && consumer.copies() != Copies.REPLICATED;
        if (isOnlyReplica && has.deliveries() < had.deliveries() && has.ackFloor() < had.ackFloor()) {
            reportLoss(
                    id,
                    Messages.format(
                            "has lost its position: it had acknowledgements up to sequence %s, and has them up to %s",
                            had.ackFloor(), has.ackFloor()));
        }
    }

    private void reportLoss(AssetId asset, String predicate) {
        found.add(new Shortfall(Kind.LOST, asset.describe() + " " + predicate));
    }
}
