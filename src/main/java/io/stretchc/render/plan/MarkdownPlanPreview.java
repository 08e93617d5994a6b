package io.stretchc.render.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.template.Template;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.render.Markdown;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Renders the outline of a failover that was planned from the topology alone, for the output directory.
 *
 * <p>Such a plan has placeholders for message counts and sequences, so the outline uses none of its numbers and none
 * of its sentences about streams. Streams are named only in the table of the data at risk, so that a new stream changes
 * one line of the committed file.
 */
public final class MarkdownPlanPreview {
    private static final int MAX_STREAM_NAMES = 20;

    private MarkdownPlanPreview() {}

    private record Variables(
            @JsonProperty("title") String title,
            @JsonProperty("lost") String lost,
            @JsonProperty("cluster") String cluster,
            @JsonProperty("version") String version,
            @JsonProperty("reason") String reason,
            @JsonProperty("risks") String risks,
            @JsonProperty("steps") List<StepVariables> steps) {}

    private record StepVariables(
            @JsonProperty("title") String title,
            @JsonProperty("irreversible") boolean irreversible) {}

    public static String render(Plan plan) {
        var variables = new Variables(
                Markdown.escapeName(plan.title()),
                Messages.escapeControls(ShellWord.quote(plan.scenario().subject())),
                Markdown.escapeName(plan.cluster()),
                plan.version().toString(),
                Markdown.escapeSentence(plan.strategy().reason()),
                Markdown.table(
                                List.of("At risk", "Streams"),
                                Grouping.byKey(LossRow.ofStreams(plan), LossRow::severity).stream()
                                        .map(MarkdownPlanPreview::buildRisk)
                                        .toList())
                        .stripTrailing(),
                outlineSteps(plan));
        return Template.plain(PackagedText.read("render/plan-preview.md.j2")).render(JsonResult.toMap(variables));
    }

    private static List<String> buildRisk(List<LossRow> rows) {
        String atRisk = switch (rows.get(0).severity()) {
            case TOTAL_LOSS -> "All messages: no replica survives";
            case PARTIAL_LOSS -> "The latest messages: only a minority of the replicas survives";
            case LESS_REDUNDANT -> "Fault tolerance";
            case UNAVAILABLE -> "Nothing, if the site rejoins";
            case NONE -> "Nothing, because a quorum survives";
        };
        List<String> names = rows.stream().map(LossRow::name).sorted().toList();
        return List.of(
                atRisk, Markdown.escapeName(Messages.joinAbbreviated(names, MAX_STREAM_NAMES, MAX_STREAM_NAMES)));
    }

    /** Returns one entry for each group of steps, except that consecutive steps for streams share one. */
    private static List<StepVariables> outlineSteps(Plan plan) {
        var outline = new ArrayList<StepVariables>();
        var streamSteps = new ArrayList<Step>();
        for (StepGroup group : StepGroup.groupAll(plan)) {
            if (group.firstRound().stream().allMatch(step -> step.action().stream() != null)) {
                streamSteps.addAll(group.steps());
            } else {
                outlineStreamSteps(streamSteps).ifPresent(outline::add);
                streamSteps.clear();
                outline.add(new StepVariables(
                        Markdown.escapeName(group.title()), group.highestRisk() == Risk.IRREVERSIBLE));
            }
        }
        outlineStreamSteps(streamSteps).ifPresent(outline::add);
        return outline;
    }

    private static Optional<StepVariables> outlineStreamSteps(List<Step> steps) {
        if (steps.isEmpty()) {
            return Optional.empty();
        }
        String operations = steps.stream()
                .map(step -> describeOperation(step.action()))
                .distinct()
                .collect(Collectors.joining(", "));
        boolean isIrreversible = steps.stream().anyMatch(step -> step.risk() == Risk.IRREVERSIBLE);
        return Optional.of(new StepVariables("For each affected stream, as needed: " + operations, isIrreversible));
    }

    private static String describeOperation(Action action) {
        if (action.is(Trait.WAITS)) {
            return "wait for replication";
        }
        if (action.consumerAction().isPresent()) {
            return "create its consumers";
        }
        if (!action.settingChanges().isEmpty()) {
            return "restore its settings";
        }
        if (action.is(Trait.RECREATES_STREAM)) {
            return "recreate it empty";
        }
        if (action.destinationTags().isPresent() || action.removedStreamPeer() != null) {
            return "move it to surviving servers";
        }
        return action.is(Trait.CHANGES_REPLICAS) ? "scale it" : "move its leader";
    }
}
