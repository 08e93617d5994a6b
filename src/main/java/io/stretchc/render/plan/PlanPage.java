package io.stretchc.render.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.LeftOut;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.defects.Defects;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.UnsafeMove;
import io.stretchc.render.Markdown;
import io.stretchc.render.PlanView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Builds the variables that the templates {@code plan.html.j2} and {@code plan.md.j2} share.
 *
 * @param <S> how the template takes a sentence
 * @param formatName escapes a text in which nothing is markup
 * @param formatSentence converts a sentence whose names are in backticks
 */
public record PlanPage<S>(PlanView view, UnaryOperator<String> formatName, Function<String, S> formatSentence) {
    /** The number of rows of each table, and of changes of each kind. */
    static final int MAX_ROWS = 50;

    public record Variables<S>(
            @JsonProperty("title") String title,
            @JsonProperty("summary") String summary,
            @JsonProperty("progress") String progress,
            @JsonProperty("left_out") List<S> leftOut,
            @JsonProperty("change_notes") List<S> changeNotes,
            @JsonProperty("no_loss") S noLoss,
            @JsonProperty("streams") LossTable<S> streams,
            @JsonProperty("consumers") LossTable<S> consumers,
            @JsonProperty("owner_tasks") List<OwnerVariables<S>> ownerTasks,
            @JsonProperty("warnings") List<S> warnings,
            @JsonProperty("limits") List<S> limits,
            @JsonProperty("step_summary") S stepSummary,
            @JsonProperty("duration") String duration,
            @JsonProperty("reason") S reason,
            @JsonProperty("repairs") List<S> repairs,
            @JsonProperty("step_notes") List<S> stepNotes,
            @JsonProperty("point_of_no_return") String pointOfNoReturn,
            @JsonProperty("groups") List<GroupVariables<S>> groups,
            @JsonProperty("omitted_commands_note") S omittedCommandsNote,
            @JsonProperty("command") String command,
            @JsonProperty("cluster") String cluster,
            @JsonProperty("version") String version,
            @JsonProperty("technique") String technique,
            @JsonProperty("id") String id) {}

    record OwnerVariables<S>(
            @JsonProperty("summary") S summary,
            @JsonProperty("commands") List<String> commands,
            @JsonProperty("fence") String fence) {}

    record LossTable<S>(
            @JsonProperty("rows") List<LossVariables<S>> rows,
            @JsonProperty("notes") List<S> notes,
            @JsonProperty("totals") List<S> totals) {}

    record LossVariables<S>(
            @JsonProperty("name") String name,
            @JsonProperty("messages") String messages,
            @JsonProperty("at_risk") String atRisk,
            @JsonProperty("loses_data") boolean losesData,
            @JsonProperty("explanation") S explanation) {}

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
            @JsonProperty("id") S id,
            @JsonProperty("label") String label,
            @JsonProperty("instructions") S instructions,
            @JsonProperty("commands") List<String> commands,
            @JsonProperty("fence") String fence) {}

    /** Returns the changes that a page lists. Each format lays them out in its own way. */
    public List<PlanChange> listedChanges() {
        return PlanChanges.of(view.plan()).firstOfEachKind(MAX_ROWS);
    }

    public Variables<S> buildVariables(LimitsText limits) {
        Plan plan = view.plan();

        var stepNotes = new ArrayList<String>();
        Defects.announce(plan).ifPresent(stepNotes::add);
        stepNotes.add(PlanDescriptions.CONTEXTS_NOTE);
        return new Variables<>(
                formatName.apply(plan.title()),
                PlanSummary.headline(plan),
                RunProgress.describe(plan.steps(), view),
                formatAll(plan.findLeftOut().map(LeftOut::describe).stream().toList()),
                formatAll(PlanChanges.of(plan).describeUnlisted(listedChanges().size())),
                formatSentence.apply(PlanDescriptions.describeEmptyLossReport(plan)),
                buildLossTable(LossRow.ofStreams(plan), "stream", "stream"),
                buildLossTable(LossRow.ofConsumers(plan), "consumer", "row"),
                OwnerTasks.groupAll(plan, MAX_ROWS).stream()
                        .map(this::buildOwnerTasks)
                        .toList(),
                formatAll(plan.warnings()),
                formatAll(limits.rules()),
                formatSentence.apply(PlanSummary.describeSteps(plan) + limits.suffixOfSteps()),
                PlanTimeEstimate.describe(plan),
                formatSentence.apply(plan.strategy().reason()),
                formatAll(
                        Stream.concat(Defects.announceBriefly(plan).stream(), Defects.describeUnchecked(plan).stream())
                                .toList()),
                formatAll(stepNotes),
                PlanDescriptions.POINT_OF_NO_RETURN,
                StepGroup.groupAll(plan).stream().map(this::buildGroup).toList(),
                formatSentence.apply(PlanDescriptions.OMITTED_COMMANDS_NOTE),
                view.file().isEmpty() ? "" : Messages.escapeControls(view.applyCommand()),
                formatName.apply(plan.cluster()),
                plan.version().toString(),
                PlanDescriptions.describeTechnique(plan),
                Messages.escapeControls(view.id()));
    }

    private OwnerVariables<S> buildOwnerTasks(OwnerTasks.Group group) {
        return new OwnerVariables<>(
                formatSentence.apply(group.summary()), group.commands(), Markdown.fenceFor(group.commands()));
    }

    private LossTable<S> buildLossTable(List<LossRow> rows, String counted, String noun) {
        List<String> notes = rows.size() > MAX_ROWS
                ? List.of(PlanDescriptions.describeOmitted(rows.size() - MAX_ROWS, noun))
                : List.of();
        return new LossTable<>(
                rows.stream().limit(MAX_ROWS).map(this::buildLoss).toList(),
                formatAll(notes),
                formatAll(LossRow.describeTotals(rows, counted).stream().toList()));
    }

    private LossVariables<S> buildLoss(LossRow row) {
        return new LossVariables<>(
                formatName.apply(row.name()),
                row.messages(),
                row.atRisk(),
                row.losesData(),
                formatSentence.apply(row.explanation()));
    }

    private GroupVariables<S> buildGroup(StepGroup group) {
        Risk risk = group.highestRisk();
        String riskLabel = risk == Risk.SAFE ? "" : PlanDescriptions.describeRisk(risk);
        StepState state = RunProgress.combinedState(group.steps(), view);
        String stateClass = state == null ? "none" : JsonResult.word(state).replace('_', '-');
        boolean isExpanded = state == StepState.RUNNING || state == StepState.STOPPED;
        List<Step> stepsWithCommands = group.stepsWithCommands();
        UnaryOperator<Step> withholding = // A stored plan can have such commands.
                UnsafeMove.withholdingCommands(view.plan().steps(), view.plan().version());
        return new GroupVariables<>(
                group.firstNumber(),
                group.numberRange(),
                formatName.apply(view.plan().withAccountNames(group.title())),
                risk,
                riskLabel,
                view.plan().isPointOfNoReturn(group.steps().get(0)),
                RunProgress.describe(group.steps(), view),
                stateClass,
                isExpanded,
                group.firstRound().stream().map(this::buildStep).toList(),
                stepsWithCommands.stream()
                        .map(withholding)
                        .map(step -> new ManualScaleUp(view.plan(), step).toShownStep())
                        .map(this::buildManualStep)
                        .toList(),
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

    private ManualStepVariables<S> buildManualStep(Step step) {
        List<String> commands = step.byHand().commands();
        return new ManualStepVariables<>(
                formatSentence.apply(Messages.quoteVerbatim(step.id().text())),
                PlanDescriptions.labelInstructions(step),
                formatSentence.apply(step.byHand().instructions()),
                commands.stream().map(Messages::escapeControls).toList(),
                Markdown.fenceFor(commands));
    }

    private List<S> formatConditions(List<Condition> conditions) {
        return formatAll(conditions.stream().map(Condition::describe).toList());
    }

    private List<S> formatAll(List<String> sentences) {
        return sentences.stream()
                .map(view.plan()::withAccountNames)
                .map(formatSentence)
                .toList();
    }
}
