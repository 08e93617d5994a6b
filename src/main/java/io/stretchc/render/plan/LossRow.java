package io.stretchc.render.plan;

import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.MessageEffect;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One row of the data at risk: a stream, or some consumers of a stream. All cells but the explanation are derived from
 * typed fields. Names are not escaped.
 *
 * @param name {@code ACCOUNT/STREAM}, or {@code consumer NAME of ACCOUNT/STREAM}
 * @param messages the number of messages that survive or are stored now, for display; empty for consumers and sources
 * @param atRisk what can be lost
 * @param cause the reason for that, in a few words
 * @param explanation the planner's sentences, which may include advice
 * @param count how many streams or consumers it stands for
 */
record LossRow(
        String name, Severity severity, String messages, String atRisk, String cause, String explanation, int count) {
    /** From this many rows on, totals come first, and each cause is explained once. */
    private static final int MANY = 6;

    LossRow(String name, Severity severity, String messages, String atRisk, String cause, String explanation) {
        this(name, severity, messages, atRisk, cause, explanation, 1);
    }

    /** How much is at stake, the worst first. */
    enum Severity {
        /** Everything is lost. */
        TOTAL_LOSS,
        /** Some messages or acknowledgements may be lost. */
        PARTIAL_LOSS,
        /** Nothing is lost, but fewer failures are tolerated afterwards. */
        LESS_REDUNDANT,
        /** Nothing is lost if the unreachable servers rejoin with their data. */
        UNAVAILABLE,
        NONE
    }

    /** Returns one row for each stream: the worst first, and the largest first among equals. */
    static List<LossRow> ofStreams(Plan plan) {
        boolean siteRejoins = plan.scenario() instanceof Scenario.Bridge || plan.scenario() instanceof Scenario.Return;
        Stream<LossRow> losses = plan.losses().stream()
                .sorted(Comparator.comparingLong(LossRow::messagesAtStake).reversed())
                .map(loss ->
                        (siteRejoins ? ofTemporaryOutage(loss) : ofPermanentChange(loss)).withName(nameOf(loss, plan)));
        Stream<LossRow> effects = plan.messageEffects().stream()
                .filter(effect -> effect.consumer() == null)
                .map(effect -> ofEffect(effect, plan.displayName(effect.stream())));
        return Stream.concat(losses, effects)
                .sorted(Comparator.comparing(LossRow::severity))
                .toList();
    }

    /** Returns one row for the consumers of each stream that share an outcome, the worst first. */
    static List<LossRow> ofConsumers(Plan plan) {
        Stream<LossRow> losses = plan.consumers().stream().map(loss -> ofConsumerLoss(loss, plan));
        Stream<LossRow> effects = plan.messageEffects().stream()
                .filter(effect -> effect.consumer() != null)
                .map(effect ->
                        ofEffect(effect, "consumer " + effect.consumer() + " of " + plan.displayName(effect.stream())));
        return Stream.concat(losses, effects)
                .sorted(Comparator.comparing(LossRow::severity))
                .toList();
    }

    private static LossRow ofEffect(MessageEffect effect, String name) {
        MessageEffectText text = MessageEffectText.of(effect);
        return new LossRow(
                name,
                Severity.PARTIAL_LOSS,
                "",
                effect.summarize(),
                text.cause(),
                text.explanation() + " " + effect.remedy());
    }

    /** Returns a sentence with the number of streams or consumers for each cause; empty if the rows are few. */
    static Optional<String> describeTotals(List<LossRow> rows, String noun) {
        if (rows.size() < MANY) {
            return Optional.empty();
        }
        return Optional.of(Grouping.byKey(rows, LossRow::cause).stream()
                .map(same -> Messages.formatCount(
                                same.stream().mapToInt(LossRow::count).sum(), noun) + " ("
                        + same.get(0).cause() + ")")
                .collect(Collectors.joining(", ", "In total: ", ".")));
    }

    /** Returns the rows in groups that share a paragraph: those with the same text, or among many, with the same cause. */
    static List<List<LossRow>> groupByExplanation(List<LossRow> rows, boolean mayAbridge) {
        return Grouping.byKey(
                rows, row -> mayAbridge && rows.size() >= MANY ? row.severity + row.cause : row.explanation);
    }

    boolean losesData() {
        return severity == Severity.TOTAL_LOSS || severity == Severity.PARTIAL_LOSS;
    }

    private static long messagesAtStake(LossEntry loss) {
        if (loss.deleted() != null) {
            return loss.deleted().messages();
        }
        return loss.backup() == null ? loss.messages() : loss.backup().messages();
    }

    private static LossRow ofTemporaryOutage(LossEntry loss) {
        return loss.impact().keepsAllMessages() || loss.impact().isAboutDamage() || loss.deleted() != null
                ? ofPermanentChange(loss)
                : row(loss, Severity.UNAVAILABLE, "none if the site rejoins", "no quorum until then");
    }

    private static LossRow ofPermanentChange(LossEntry loss) {
        Backup backup = loss.backup();
        if (backup != null) {
            return row(loss, Severity.PARTIAL_LOSS, messagesAfter(backup.lastSequence()), "restored from backup");
        }
        if (loss.offline() == LossEntry.Offline.RESUMES) {
            return row(loss, Severity.UNAVAILABLE, "none if its cluster returns", "offline until then");
        }
        if (loss.offline() == LossEntry.Offline.PARKED) {
            return row(loss, Severity.PARTIAL_LOSS, messagesAfter(loss.lastSequence()), "only in the parked stream");
        }
        if (!loss.possibleHolders().isEmpty()) {
            return row(loss, Severity.PARTIAL_LOSS, "unknown", "may be in another cluster");
        }
        return switch (loss.impact()) {
            case NONE_ALIVE, SINGLE_LOST -> row(loss, Severity.TOTAL_LOSS, "all messages", "no replica left");
            case MINORITY_ALIVE, ONE_COPY_ALIVE ->
                row(loss, Severity.PARTIAL_LOSS, messagesAfter(loss.lastSequence()), describeSurvivors(loss));
            case MESSAGES_DELETED, MEMORY_EMPTIED ->
                loss.isLostWithMemory()
                        ? row(loss, Severity.TOTAL_LOSS, describeDeletion(loss), "only in memory")
                        : row(loss, Severity.PARTIAL_LOSS, describeDeletion(loss), "no longer retained");
            case STREAM_DELETED -> row(loss, Severity.TOTAL_LOSS, describeDeletion(loss), "stream is deleted");
            case FEWER_SITES -> row(loss, Severity.LESS_REDUNDANT, "fault tolerance", "replicas in fewer sites");
            case FEWER_REPLICAS -> row(loss, Severity.LESS_REDUNDANT, "fault tolerance", "fewer replicas");
            case REPLICA_DISCARDED -> row(loss, Severity.PARTIAL_LOSS, describeDifference(loss), "replicas differ");
            case SINGLE_UNSAVED -> row(loss, Severity.PARTIAL_LOSS, "all, if apply is killed", "cannot be saved");
            case REPLICA_DAMAGED -> row(loss, Severity.NONE, "none", "a complete replica is kept");
            case MAJORITY_ALIVE -> row(loss, Severity.NONE, "none", "majority survives");
            case SINGLE_ALIVE -> row(loss, Severity.NONE, "none", "its only replica is up");
        };
    }

    private static LossRow row(LossEntry loss, Severity severity, String atRisk, String cause) {
        return new LossRow(loss.id().path(), severity, describeMessages(loss), atRisk, cause, loss.reason());
    }

    private static String describeMessages(LossEntry loss) {
        if (loss.backup() != null) {
            return Messages.formatNumber(loss.backup().messages());
        }
        return loss.impact().hasNoSurvivor() ? "unknown" : Messages.formatNumber(loss.messages());
    }

    private static String messagesAfter(long sequence) {
        return "messages after sequence " + sequence;
    }

    private static String describeSurvivors(LossEntry loss) {
        return Messages.formatCount(loss.survivors().size(), "replica") + " left";
    }

    private static String describeDifference(LossEntry loss) {
        LossEntry.ReplicaChoice choice = loss.choice();
        if (choice == null || choice.restored() == 0) {
            return describeDeletion(loss);
        }
        String deletions = "up to " + Messages.formatCount(choice.restored(), "deletion");
        return loss.deleted() == null ? deletions : describeDeletion(loss) + ", " + deletions;
    }

    private static String describeDeletion(LossEntry loss) {
        LossEntry.Deletion deleted = loss.deleted();
        if (deleted == null) {
            return "stored messages";
        }
        return (deleted.upperBound() ? "up to " : "") + Messages.formatCount(deleted.messages(), "message");
    }

    private static LossRow ofConsumerLoss(ConsumerLoss loss, Plan plan) {
        LossRow row = switch (loss.outcome()) {
            case LOST ->
                loss.isAboutUnlisted()
                        ? row(loss, Severity.PARTIAL_LOSS, "position", "may have no replica left")
                        : row(loss, Severity.TOTAL_LOSS, "position", "reset to the deliver policy");
            case DELETED -> row(loss, Severity.TOTAL_LOSS, "position", "consumer is deleted");
            case GOES_BACK -> row(loss, Severity.PARTIAL_LOSS, "acks since the backup", "restored from backup");
            case KEPT -> row(loss, Severity.PARTIAL_LOSS, "recent acks", "quorum lost");
            case MAY_SKIP ->
                row(loss, Severity.PARTIAL_LOSS, "unconsumed messages", "new replica of an interest stream");
            case MAY_RESET -> row(loss, Severity.PARTIAL_LOSS, "position", "reset if it stays without a leader");
            case WAITS -> row(loss, Severity.UNAVAILABLE, "none if its servers rejoin", "no delivery until then");
        };
        return new LossRow(
                nameOf(loss, plan),
                row.severity,
                "",
                row.atRisk,
                row.cause,
                plan.withAccountNames(row.explanation),
                Math.max(1, loss.consumers().size()));
    }

    private static LossRow row(ConsumerLoss loss, Severity severity, String atRisk, String cause) {
        return new LossRow(loss.stream(), severity, "", atRisk, cause, loss.reason());
    }

    private static String nameOf(LossEntry loss, Plan plan) {
        return loss.id().equals(LossEntry.UNLISTED_STREAMS) ? "unlisted streams" : plan.displayName(loss.id());
    }

    private static String nameOf(ConsumerLoss loss, Plan plan) {
        if (loss.isAboutUnlisted()) {
            return loss.streamId().equals(LossEntry.UNLISTED_STREAMS)
                    ? "unlisted consumers"
                    : "unlisted consumers of " + plan.displayName(loss.streamId());
        }
        return (loss.consumers().size() == 1 ? "consumer " : "consumers ") + String.join(", ", loss.consumers())
                + " of " + plan.displayName(new StreamId(loss.account(), loss.stream()));
    }

    private LossRow withName(String newName) {
        return new LossRow(newName, severity, messages, atRisk, cause, explanation);
    }
}
