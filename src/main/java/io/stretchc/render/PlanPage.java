package io.stretchc.render;

import static io.stretchc.recovery.steps.Trait.WAITS;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Builds the variables that the templates {@code plan.html.j2} and {@code plan.md.j2} share.
 *
 * @param <S> how the template takes a sentence
 * @param formatName escapes a text in which nothing is markup
 * @param formatSentence converts a sentence whose names are in backticks
 */
record PlanPage<S>(PlanView view, Source source, UnaryOperator<String> formatName, Function<String, S> formatSentence) {
    /** What a plan was made from. */
    enum Source {
        /** A snapshot of a cluster. */
        OBSERVATION,
        /** The topology alone. Message counts and sequences are then placeholders, and are not shown. */
        TOPOLOGY
    }

    record Variables<S>(
            @JsonProperty("headline") String headline,
            @JsonProperty("step_summary") String stepSummary,
            @JsonProperty("contexts_note") String contextsNote,
            @JsonProperty("omitted_commands_note") S omittedCommandsNote,
            @JsonProperty("progress") String progress,
            @JsonProperty("no_loss") String noLoss,
            @JsonProperty("losses") List<LossVariables<S>> losses,
            @JsonProperty("warnings") List<S> warnings,
            @JsonProperty("groups") List<GroupVariables<S>> groups,
            @JsonProperty("cluster") String cluster,
            @JsonProperty("version") String version,
            @JsonProperty("technique") String technique,
            @JsonProperty("reason") S reason) {}

    record LossVariables<S>(
            @JsonProperty("name") String name,
            @JsonProperty("account") String account,
            @JsonProperty("outcome") String outcome,
            @JsonProperty("loses_data") boolean losesData,
            @JsonProperty("explanation") S explanation,
            @JsonProperty("other_count") int otherCount,
            @JsonProperty("other_names") String otherNames) {}

    record GroupVariables<S>(
            @JsonProperty("first_number") int firstNumber,
            @JsonProperty("number_range") String numberRange,
            @JsonProperty("title") String title,
            @JsonProperty("risk") Risk risk,
            @JsonProperty("risk_label") String riskLabel,
            @JsonProperty("point_of_no_return") boolean pointOfNoReturn,
            @JsonProperty("progress") String progress,
            @JsonProperty("state_class") String stateClass,
            @JsonProperty("expanded") boolean expanded,
            @JsonProperty("first_round") List<StepVariables<S>> firstRound,
            @JsonProperty("manual_steps") List<ManualStepVariables<S>> manualSteps,
            @JsonProperty("omitted_steps") int omittedSteps) {}

    record StepVariables<S>(
            @JsonProperty("timeout") String timeout,
            @JsonProperty("reason") S reason,
            @JsonProperty("before") List<S> before,
            @JsonProperty("after") List<S> after,
            @JsonProperty("undo") S undo) {}

    record ManualStepVariables<S>(
            @JsonProperty("id") String id,
            @JsonProperty("expect") S expect,
            @JsonProperty("commands") List<String> commands,
            @JsonProperty("fence") String fence) {}

    Variables<S> buildVariables() {
        Plan plan = view.plan();
        return new Variables<>(
                formatName.apply(plan.isEmpty() ? "No changes" : plan.scenario().title()),
                PlanDescriptions.summarizeSteps(plan),
                PlanDescriptions.CONTEXTS_NOTE,
                formatSentence.apply(PlanDescriptions.OMITTED_COMMANDS_NOTE),
                RunProgress.describe(plan.steps(), view),
                PlanDescriptions.describeEmptyLossReport(plan),
                LossRow.groupAll(plan).stream().map(this::buildLoss).toList(),
                plan.warnings().stream().map(formatSentence).toList(),
                StepGroup.groupAll(plan).stream().map(this::buildGroup).toList(),
                formatName.apply(plan.cluster()),
                plan.version().toString(),
                PlanDescriptions.describeTechnique(plan),
                formatSentence.apply(plan.strategy().reason()));
    }

    private LossVariables<S> buildLoss(LossRow.SimilarRows rows) {
        LossRow first = rows.first();
        String explanation = first.explanation();
        String otherNames = rows.joinOtherLabels();
        if (source == Source.TOPOLOGY) {
            explanation = first.losesData()
                    ? "How much data is at risk is known only after the loss."
                    : "No data is at risk.";
            otherNames = rows.others().stream().map(LossRow::name).collect(Collectors.joining(", "));
        }
        return new LossVariables<>(
                formatName.apply(first.name()),
                formatName.apply(first.account()),
                first.outcome(),
                first.losesData(),
                formatSentence.apply(explanation),
                rows.others().size(),
                formatName.apply(otherNames));
    }

    private GroupVariables<S> buildGroup(StepGroup group) {
        Risk risk = group.highestRisk();
        String riskLabel = risk == Risk.SAFE ? "" : PlanDescriptions.describeRisk(risk);
        StepState state = RunProgress.combinedState(group.steps(), view);
        String stateClass = state == null ? "none" : JsonResult.word(state).replace('_', '-');
        boolean isExpanded = state == StepState.RUNNING || state == StepState.STOPPED;
        List<Step> stepsWithCommands = group.stepsWithCommands();
        return new GroupVariables<>(
                group.firstNumber(),
                group.numberRange(),
                formatName.apply(group.title()),
                risk,
                riskLabel,
                view.plan().isPointOfNoReturn(group.steps().get(0)),
                RunProgress.describe(group.steps(), view),
                stateClass,
                isExpanded,
                group.firstRound().stream().map(this::buildStep).toList(),
                stepsWithCommands.stream().map(this::buildManualStep).toList(),
                group.steps().size() - stepsWithCommands.size());
    }

    private StepVariables<S> buildStep(Step step) {
        return new StepVariables<>(
                PlanDescriptions.describeTimeout(step),
                formatSentence.apply(step.reason()),
                formatConditions(step.before()),
                formatConditions(step.after()),
                formatSentence.apply(PlanDescriptions.describeUndo(step)));
    }

    /** Omits the conditions on streams if their sequences are placeholders. */
    private List<S> formatConditions(List<Condition> conditions) {
        return conditions.stream()
                .filter(condition -> source == Source.OBSERVATION || condition.stream() == null)
                .map(Condition::describe)
                .map(formatSentence)
                .toList();
    }

    private ManualStepVariables<S> buildManualStep(Step step) {
        boolean mentionsPlaceholder = source == Source.TOPOLOGY
                && step.action().stream() != null
                && step.action().is(WAITS);
        String expect = mentionsPlaceholder
                ? "the replicas on reachable servers are current, and have every message that survived"
                : step.byHand().instructions();
        List<String> commands = step.byHand().commands();
        return new ManualStepVariables<>(
                Messages.escapeControls(step.id().text()),
                formatSentence.apply(expect),
                commands.stream().map(Messages::escapeControls).toList(),
                Markdown.fenceFor(commands));
    }
}
