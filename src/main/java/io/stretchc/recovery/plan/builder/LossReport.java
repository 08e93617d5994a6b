package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LossEntry.ReplicaChoice;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Creates the entries of the loss report, one method for each kind of risk to a stream's data. */
public final class LossReport {
    private LossReport() {}

    /** Describes a stream whose unreachable replicas are permanently lost. */
    public static LossEntry forPermanentLoss(StreamAssessment stream) {
        String reason = switch (stream.impact()) {
            case MAJORITY_ALIVE ->
                describeMissingVotes(stream).orElse("No acknowledged message is lost: a quorum of replicas survives.");
            case MINORITY_ALIVE, ONE_COPY_ALIVE -> describeMinority(stream);
            case NONE_ALIVE, SINGLE_LOST -> "All messages are lost unless there is a backup: no replica survives.";
            case SINGLE_ALIVE,
                    FEWER_SITES,
                    FEWER_REPLICAS,
                    MESSAGES_DELETED,
                    MEMORY_EMPTIED,
                    STREAM_DELETED,
                    REPLICA_DAMAGED,
                    REPLICA_DISCARDED,
                    SINGLE_UNSAVED -> "No message is lost: the only replica is up.";
        };
        return entry(stream, stream.impact(), stream.holders(), reason);
    }

    /** A Raft group that counts a former peer needs more than a majority of the replicas. */
    private static Optional<String> describeMissingVotes(StreamAssessment stream) {
        int votes = stream.state().raftGroupSize();
        return Quorum.isReached(stream.holders().size(), votes)
                ? Optional.empty()
                : Optional.of(Messages.format("""
                        No acknowledged message is lost, but the stream rejects writes until its servers rejoin or it gets
                        other peers. It needs %s of %s votes, because its Raft group still counts a former peer.""", Quorum.of(votes), votes));
    }

    private static String describeMinority(StreamAssessment stream) {
        return Messages.format(
                "If the lost servers acknowledged messages after sequence %s, those are lost. Only %s of %s replicas"
                        + " survived, on %s. The stream keeps %s.",
                stream.lastSequence(),
                stream.holders().size(),
                stream.groupSize(),
                stream.holders(),
                Messages.formatCount(stream.messages(), "message"));
    }

    /** Describes a stream whose unreachable replicas will come back with their data. */
    public static LossEntry forTemporaryOutage(StreamAssessment stream) {
        String reason = switch (stream.impact()) {
            case MAJORITY_ALIVE ->
                describeMissingVotes(stream)
                        .orElse("No acknowledged message is lost: the stream has a quorum and accepts writes.");
            case MINORITY_ALIVE, ONE_COPY_ALIVE ->
                "The stream rejects writes until its servers rejoin. No message is lost if they rejoin"
                        + " with their data.";
            case NONE_ALIVE, SINGLE_LOST -> "The stream is unavailable until its servers rejoin with their data.";
            case SINGLE_ALIVE,
                    FEWER_SITES,
                    FEWER_REPLICAS,
                    MESSAGES_DELETED,
                    MEMORY_EMPTIED,
                    STREAM_DELETED,
                    REPLICA_DAMAGED,
                    REPLICA_DISCARDED,
                    SINGLE_UNSAVED -> "No message is lost: the only replica is up.";
        };
        return entry(stream, stream.impact(), stream.holders(), reason);
    }

    /** Describes a declared stream that the snapshot does not show, if unreachable servers are permanently lost. */
    public static LossEntry forPermanentLoss(StreamSpec missing) {
        return forMissingStream(missing, "If the stream existed, all its messages are lost unless there is a backup.");
    }

    /** Describes a declared stream that the snapshot does not show, if unreachable servers will come back. */
    public static LossEntry forTemporaryOutage(StreamSpec missing) {
        return forMissingStream(missing, "If the stream exists, it is unavailable until its servers rejoin.");
    }

    private static LossEntry forMissingStream(StreamSpec spec, String consequence) {
        return LossEntry.withoutSurvivor(
                StreamId.of(spec),
                spec.replicas(),
                consequence + " It is declared in the topology, but no reachable server has a replica.");
    }

    static LossEntry forFewerSites(StreamAssessment stream, int replicasAfter, int sitesBefore, int sitesAfter) {
        String outcome;
        if (replicasAfter == 1) {
            outcome = describeReplicas(1);
        } else if (sitesAfter == 1) {
            outcome = "all replicas may be in one site, and would be lost with that site.";
        } else {
            outcome = "the replicas may be in only " + sitesAfter + " sites.";
        }
        String reason = "The stream now spans " + sitesBefore + " sites. After this plan, " + outcome;
        return entry(stream, LossEntry.Impact.FEWER_SITES, stream.holders(), reason);
    }

    static LossEntry forFewerReplicas(StreamAssessment stream, int replicasAfter) {
        String reason = "The stream now has " + stream.replicas() + " replicas. After this plan, "
                + describeReplicas(replicasAfter);
        return entry(stream, LossEntry.Impact.FEWER_REPLICAS, stream.holders(), reason);
    }

    private static String describeReplicas(int replicas) {
        return replicas == 1 ? "it has one replica, and would be lost with that server." : "it has " + replicas + ".";
    }

    /** Describes a stream of which these changes of settings delete messages. */
    public static LossEntry forDeletion(
            StreamAssessment stream, List<SettingChange> changes, long messages, long bytes) {
        List<OptionalLong> counts = changes.stream()
                .map(change -> StreamUpdateRules.deletedMessages(change, messages, bytes))
                .toList();
        long deleted =
                counts.stream().mapToLong(count -> count.orElse(messages)).max().orElse(0);
        boolean isUpperBound = counts.stream().anyMatch(OptionalLong::isEmpty);
        List<String> settings = changes.stream().map(SettingChange::name).toList();
        String amount = isUpperBound ? "up to " + deleted : String.valueOf(deleted);
        String caveat = isUpperBound ? " (the exact number cannot be determined in advance)" : "";
        String reason = Messages.format("""
                Changing %s deletes %s of the %s currently stored%s. This count excludes messages that are published
                between now and `apply`, which may also be deleted.""", settings, amount, Messages.formatCount(messages, "message"), caveat);
        return deletionEntry(
                stream, LossEntry.Impact.MESSAGES_DELETED, reason, new LossEntry.Deletion(deleted, isUpperBound));
    }

    /** Describes a stream that the plan deletes. */
    public static LossEntry forDeletedStream(StreamAssessment stream) {
        long messages = storedMessages(stream);
        long consumers = stream.state().consumers().stream()
                .filter(ConsumerState::mayBeDurable)
                .count();
        String reason = Messages.format(
                """
                The topology declares the stream absent. Deleting it deletes %s and %s, and whatever is published
                between now and `apply`.""", Messages.formatCount(messages, "message"), Messages.formatCount(consumers, "consumer"));
        return deletionEntry(
                stream,
                LossEntry.Impact.STREAM_DELETED,
                reason,
                new LossEntry.Deletion(messages, /* upperBound= */ false));
    }

    /** Describes an interest stream, which deletes the messages that only these consumers have yet to acknowledge. */
    public static LossEntry forDeletedInterest(StreamAssessment stream, List<String> consumers, long unacknowledged) {
        long deleted = Math.min(unacknowledged, storedMessages(stream));
        String reason = Messages.format("""
                The stream keeps only messages that a consumer still needs. The changes of %s delete up to %s of those that are
                stored now.""", consumers, Messages.formatCount(deleted, "message"));
        return deletionEntry(
                stream,
                LossEntry.Impact.MESSAGES_DELETED,
                reason,
                new LossEntry.Deletion(deleted, /* upperBound= */ true));
    }

    private static long storedMessages(StreamAssessment stream) {
        return stream.state().maxOverReplicas(Replica::messages);
    }

    private static LossEntry deletionEntry(
            StreamAssessment stream, LossEntry.Impact impact, String reason, LossEntry.Deletion deletion) {
        return new LossEntry(
                stream.account(),
                stream.name(),
                impact,
                stream.holders(),
                storedMessages(stream),
                stream.lastSequence(),
                reason,
                null,
                deletion);
    }

    /**
     * Describes a stream with damaged replicas whose replicas the plan changes.
     *
     * @param atRisk how many messages of other replicas the one that is kept can lack
     * @param precaution what becomes of those messages, in sentences
     */
    static LossEntry forDamagedReplica(
            StreamAssessment stream, ReplicaDamage damage, ReplicaChoice choice, long atRisk, String precaution) {
        boolean isHarmless = atRisk == 0 && choice.restored() == 0;
        var sentences = new ArrayList<>(List.of(damage.describe()));
        if (isHarmless) {
            sentences.add("No message is lost.");
        } else if (damage.completeServers().containsAll(choice.kept())) {
            sentences.add(damage.explainChoice());
        }
        if (choice.restored() > 0) {
            sentences.add(Messages.format(
                    "The stream then has up to %s [message|messages] that another replica lacks, even if clients deleted them.",
                    choice.restored()));
        }
        if (atRisk > 0) {
            sentences.add(precaution);
        }
        return new LossEntry(
                stream.account(),
                stream.name(),
                isHarmless ? LossEntry.Impact.REPLICA_DAMAGED : LossEntry.Impact.REPLICA_DISCARDED,
                stream.holders(),
                isHarmless ? stream.messages() : storedMessages(stream),
                stream.lastSequence(),
                String.join(" ", sentences),
                null,
                atRisk == 0 ? null : new LossEntry.Deletion(atRisk, /* upperBound= */ true),
                List.of(),
                null,
                choice);
    }

    /** Describes a stream without a leader whose peers lack messages that a former peer still has. */
    static LossEntry forOrphanedReplica(StreamAssessment stream, Replica replica) {
        String reason = Messages.format("""
                Messages may be lost: the stream has no leader, and only its former peer `%s` has all of them.
                Back up the store of that server before you approve this plan.""", replica.server());
        return new LossEntry(
                stream.account(),
                stream.name(),
                LossEntry.Impact.ONE_COPY_ALIVE,
                List.of(replica.server()),
                replica.messages(),
                replica.lastSequence(),
                reason,
                null);
    }

    /** Creates an entry with the message count and the last sequence of the stream's best replica. */
    public static LossEntry entry(
            StreamAssessment stream, LossEntry.Impact impact, List<ServerName> survivors, String reason) {
        return new LossEntry(
                stream.account(),
                stream.name(),
                impact,
                survivors,
                stream.messages(),
                stream.lastSequence(),
                reason,
                null);
    }
}
