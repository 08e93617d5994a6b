package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.StreamState.Copy;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.OptionalLong;

/** Writes the entry of the loss report for a stream. */
public final class LossReport {
    private LossReport() {}

    /**
     * The entry for a stream as the loss has left it.
     *
     * @param bridged whether the site comes back with its data
     */
    public static LossEntry entry(StreamAssessment f, boolean bridged) {
        return entry(f, f.impact(), f.holders(), why(f, bridged));
    }

    /** The same with another fate, and only some of the copies that are left. */
    public static LossEntry entry(StreamAssessment f, LossEntry.Fate fate, List<ServerName> holders, String why) {
        return new LossEntry(f.account(), f.name(), fate, holders, f.messages(), f.lastSequence(), why, null);
    }

    private static String why(StreamAssessment f, boolean bridged) {
        return switch (f.impact()) {
            case MAJORITY_ALIVE ->
                "A majority is alive: " + (bridged ? "the stream accepts writes, and " : "")
                        + "no acknowledged message is lost.";
            case MINORITY_ALIVE, ONE_COPY_ALIVE -> {
                boolean one = f.holders().size() == 1;
                yield bridged
                        ? "The stream accepts no writes until the site is back; what the site acknowledged comes back with its data."
                        : (one
                                        ? "The only copy left, on "
                                                + Messages.of(f.holders().get(0)) + ", goes"
                                        : "The survivors hold it")
                                + " up to sequence " + f.lastSequence() + " (" + Messages.count(f.messages(), "message")
                                + "); what the lost majority acknowledged after that"
                                + (one ? " is lost." : " without them is lost.");
            }
            case NONE_ALIVE, SINGLE_LOST ->
                bridged
                        ? "The stream is out of reach until the site is back with its data."
                        : "No copy is left: the whole stream is lost, unless there is a backup.";
            case SINGLE_ALIVE, FEWER_SITES, FEWER_REPLICAS, MESSAGES_DELETED -> "Its only copy is alive.";
        };
    }

    /** The entry for a stream that the plan may leave in fewer sites, or with fewer replicas in as many sites. */
    public static LossEntry weaker(StreamAssessment f, int replicas, int sitesBefore, int sitesAfter) {
        boolean sites = sitesAfter < sitesBefore;
        String then = replicas == 1
                ? "it has one replica, and is lost with that server."
                : !sites
                        ? "it has " + replicas + "."
                        : sitesAfter == 1
                                ? "all of them may be in one site, and are then lost with it."
                                : "they may be in " + sitesAfter + " sites only.";
        return entry(
                f,
                sites ? LossEntry.Fate.FEWER_SITES : LossEntry.Fate.FEWER_REPLICAS,
                f.holders(),
                (sites ? "Its replicas are in " + sitesBefore + " sites" : "It has " + f.replicas() + " replicas")
                        + " now. When this plan is done, " + then);
    }

    /** The entry for a stream of which these changes delete messages. */
    public static LossEntry deletion(StreamAssessment f, List<SettingChange> changes, long messages, long bytes) {
        List<OptionalLong> counts = changes.stream()
                .map(change -> StreamUpdateRules.deletedMessages(change, messages, bytes))
                .toList();
        long deleted =
                counts.stream().mapToLong(count -> count.orElse(messages)).max().orElse(0);
        boolean upperBound = counts.stream().anyMatch(OptionalLong::isEmpty);
        String why = Messages.text(
                """
                Changing %s deletes %s of the %s stored now%s. Messages that arrive before `apply` may be deleted too.""",
                changes.stream().map(SettingChange::name).toList(),
                upperBound ? "up to " + deleted : String.valueOf(deleted),
                Messages.count(messages, "message"),
                upperBound ? " (an upper bound: only the server knows which of them are affected)" : "");
        return new LossEntry(
                f.account(),
                f.name(),
                LossEntry.Fate.MESSAGES_DELETED,
                f.holders(),
                messages,
                f.lastSequence(),
                why,
                null,
                new LossEntry.Deletion(deleted, upperBound));
    }

    /** The entry for a stream without a leader whose members lack messages of this copy. */
    static LossEntry stray(StreamAssessment f, Copy copy) {
        return new LossEntry(
                f.account(),
                f.name(),
                LossEntry.Fate.ONE_COPY_ALIVE,
                List.of(copy.server()),
                copy.messages(),
                copy.lastSequence(),
                "It has no leader, and only " + Messages.of(copy.server())
                        + ", which is leaving it, has all its messages. Copy the store of that server before you approve this plan.",
                null);
    }

    /** The entry for a declared stream that the snapshot does not show. */
    public static LossEntry unseen(StreamSpec spec, boolean bridged) {
        return LossEntry.gone(
                StreamId.of(spec),
                spec.replicas(),
                "The stream is declared, but no server that answers has a copy: "
                        + (bridged
                                ? "it is out of reach until the site is back, or was never created."
                                : "all of it is lost, unless there is a backup, or it was never created."));
    }
}
