package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.OptionalLong;

/** Creates the entries of the loss report, one method for each kind of risk to a stream's data. */
public final class LossReport {
    private LossReport() {}

    /** Describes a stream whose unreachable replicas are permanently lost. */
    public static LossEntry forPermanentLoss(StreamAssessment stream) {
        String reason = switch (stream.impact()) {
            case MAJORITY_ALIVE -> "A majority is alive: no acknowledged message is lost.";
            case MINORITY_ALIVE, ONE_COPY_ALIVE -> describeMinority(stream);
            case NONE_ALIVE, SINGLE_LOST -> "No copy is left: the whole stream is lost, unless there is a backup.";
            case SINGLE_ALIVE, FEWER_SITES, FEWER_REPLICAS, MESSAGES_DELETED -> "Its only copy is alive.";
        };
        return entry(stream, stream.impact(), stream.holders(), reason);
    }

    private static String describeMinority(StreamAssessment stream) {
        String extent =
                " up to sequence " + stream.lastSequence() + " (" + Messages.formatCount(stream.messages(), "message")
                        + "); what the lost majority acknowledged after that";
        if (stream.holders().size() == 1) {
            return "The only copy left, on " + Messages.quote(stream.holders().get(0)) + ", goes" + extent
                    + " is lost.";
        }
        return "The survivors hold it" + extent + " without them is lost.";
    }

    /** Describes a stream whose unreachable replicas will come back with their data. */
    public static LossEntry forTemporaryOutage(StreamAssessment stream) {
        String reason = switch (stream.impact()) {
            case MAJORITY_ALIVE ->
                "A majority is alive: the stream accepts writes, and no acknowledged message is lost.";
            case MINORITY_ALIVE, ONE_COPY_ALIVE ->
                "The stream accepts no writes until the site is back; what the site acknowledged comes back with"
                        + " its data.";
            case NONE_ALIVE, SINGLE_LOST -> "The stream is out of reach until the site is back with its data.";
            case SINGLE_ALIVE, FEWER_SITES, FEWER_REPLICAS, MESSAGES_DELETED -> "Its only copy is alive.";
        };
        return entry(stream, stream.impact(), stream.holders(), reason);
    }

    /** Describes a declared stream that the snapshot does not show, if unreachable servers are permanently lost. */
    public static LossEntry forPermanentLoss(StreamSpec missing) {
        return forMissingStream(missing, "all of it is lost, unless there is a backup, or it was never created.");
    }

    /** Describes a declared stream that the snapshot does not show, if unreachable servers will come back. */
    public static LossEntry forTemporaryOutage(StreamSpec missing) {
        return forMissingStream(missing, "it is out of reach until the site is back, or was never created.");
    }

    private static LossEntry forMissingStream(StreamSpec spec, String consequence) {
        return LossEntry.withoutSurvivor(
                StreamId.of(spec),
                spec.replicas(),
                "The stream is declared, but no server that answers has a copy: " + consequence);
    }

    static LossEntry forFewerSites(StreamAssessment stream, int replicasAfter, int sitesBefore, int sitesAfter) {
        String outcome;
        if (replicasAfter == 1) {
            outcome = describeReplicas(1);
        } else if (sitesAfter == 1) {
            outcome = "all of them may be in one site, and are then lost with it.";
        } else {
            outcome = "they may be in " + sitesAfter + " sites only.";
        }
        String reason = "Its replicas are in " + sitesBefore + " sites now. When this plan is done, " + outcome;
        return entry(stream, LossEntry.Impact.FEWER_SITES, stream.holders(), reason);
    }

    static LossEntry forFewerReplicas(StreamAssessment stream, int replicasAfter) {
        String reason = "It has " + stream.replicas() + " replicas now. When this plan is done, "
                + describeReplicas(replicasAfter);
        return entry(stream, LossEntry.Impact.FEWER_REPLICAS, stream.holders(), reason);
    }

    private static String describeReplicas(int replicas) {
        return replicas == 1 ? "it has one replica, and is lost with that server." : "it has " + replicas + ".";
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
        String caveat = isUpperBound ? " (an upper bound: only the server knows which of them are affected)" : "";
        String reason = Messages.format("""
                    Changing %s deletes %s of the %s stored now%s. Messages that arrive before `apply` may be deleted too.""", settings, amount, Messages.formatCount(messages, "message"), caveat);
        return new LossEntry(
                stream.account(),
                stream.name(),
                LossEntry.Impact.MESSAGES_DELETED,
                stream.holders(),
                messages,
                stream.lastSequence(),
                reason,
                null,
                new LossEntry.Deletion(deleted, isUpperBound));
    }

    /** Describes a stream without a leader whose peers lack messages that a former peer still has. */
    static LossEntry forOrphanedReplica(StreamAssessment stream, Replica replica) {
        String reason = "It has no leader, and only " + Messages.quote(replica.server())
                + ", which is leaving it, has all its messages. Copy the store of that server before you approve this"
                + " plan.";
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
