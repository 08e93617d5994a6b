package io.stretchc.render;

import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.NameLists;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One row of the loss report of a plan: the outcome for a stream, or for some consumers of a stream. Names are not
 * escaped.
 *
 * @param losesData whether messages or consumer positions are at risk
 * @param label how the row is listed when it follows a similar one: its name, and the details that may differ
 */
record LossRow(String name, String account, String outcome, boolean losesData, String explanation, String label) {

    /** Rows that differ only in what their labels show. Renderers show the first in full, and list the others. */
    record SimilarRows(LossRow first, List<LossRow> others) {
        String joinOtherLabels() {
            return others.stream().map(LossRow::label).collect(Collectors.joining(", "));
        }
    }

    /** Returns the loss report of a plan: the streams, the most severe losses first, and then the consumers. */
    static List<SimilarRows> groupAll(Plan plan) {
        Stream<LossRow> streams = plan.losses().stream()
                .sorted(Comparator.comparingInt(LossRow::severityRank))
                .map(LossRow::ofStream);
        List<LossRow> rows = Stream.concat(streams, plan.consumers().stream().map(LossRow::ofConsumers))
                .toList();
        return Grouping.byKey(rows, row -> List.of(row.account(), row.outcome(), row.explanationWithoutLabelDetails()))
                .stream()
                .map(similar -> new SimilarRows(similar.get(0), similar.subList(1, similar.size())))
                .toList();
    }

    private static int severityRank(LossEntry loss) {
        if (loss.impact().hasNoSurvivor()) {
            return 0;
        }
        return loss.impact().keepsAllMessages() ? 2 : 1;
    }

    private static LossRow ofStream(LossEntry loss) {
        String details = describeDetails(loss);
        String label = details.isEmpty() ? loss.stream() : loss.stream() + " (" + details + ")";
        return new LossRow(
                loss.stream(),
                loss.account(),
                describeOutcome(loss.impact()),
                !loss.impact().keepsAllMessages(),
                loss.reason(),
                label);
    }

    private static LossRow ofConsumers(ConsumerLoss loss) {
        String consumers = String.join(", ", loss.consumers());
        String name = (loss.consumers().size() == 1 ? "consumer " : "consumers ") + consumers + " of " + loss.stream();
        return new LossRow(
                name,
                loss.account(),
                describeOutcome(loss.outcome()),
                loss.outcome() == ConsumerLoss.Outcome.LOST,
                loss.reason(),
                loss.stream() + " (" + consumers + ")");
    }

    /** Describes what is deleted from a stream, restored to it, or survives of it, such as {@code emea_1, up to 5}. */
    private static String describeDetails(LossEntry loss) {
        LossEntry.Deletion deleted = loss.deleted();
        if (deleted != null) {
            return (deleted.upperBound() ? "up to " : "") + Messages.formatCount(deleted.messages(), "message");
        }
        if (loss.backup() != null) {
            return SentenceValues.removeBackticks(loss.backup().describe());
        }
        return loss.survivors().isEmpty() ? "" : NameLists.joinAll(loss.survivors()) + ", up to " + loss.lastSequence();
    }

    /** Returns the explanation without message counts, and without the names and numbers that the label shows. */
    private String explanationWithoutLabelDetails() {
        return SentenceValues.removeMessageCountsAndValuesOf(label, explanation);
    }

    private static String describeOutcome(LossEntry.Impact outcome) {
        return switch (outcome) {
            case MAJORITY_ALIVE -> "majority alive";
            case MINORITY_ALIVE -> "minority alive";
            case ONE_COPY_ALIVE -> "one copy alive";
            case NONE_ALIVE -> "no copy alive";
            case SINGLE_ALIVE -> "only copy alive";
            case SINGLE_LOST -> "only copy lost";
            case FEWER_SITES -> "in fewer sites";
            case FEWER_REPLICAS -> "with fewer replicas";
            case MESSAGES_DELETED -> "messages deleted";
        };
    }

    private static String describeOutcome(ConsumerLoss.Outcome outcome) {
        return switch (outcome) {
            case LOST -> "position lost";
            case GOES_BACK -> "position goes back";
            case KEPT -> "position kept";
            case WAITS -> "waits";
        };
    }
}
