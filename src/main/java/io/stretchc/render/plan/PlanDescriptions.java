package io.stretchc.render.plan;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;
import static io.stretchc.recovery.steps.Trait.EMPTIES_STORE;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConfigurationChange;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.stream.Stream;

/** The texts that the renderers of plans share. Names are not escaped; each renderer does that. */
public final class PlanDescriptions {
    /** Tells the operator what the commands of the steps need. */
    public static final String CONTEXTS_NOTE =
            "To run the `nats` commands yourself, copy the contexts that `stretchc compile` writes to"
                    + " `out/<cluster>/contexts` into `~/.config/nats/context`.";

    /** Tells the operator where to find the commands that a page omits. */
    static final String OMITTED_COMMANDS_NOTE = "`stretchc show --format shell` prints the commands of every step.";

    /** Marks the place of the first irreversible step in a list of steps. */
    public static final String POINT_OF_NO_RETURN = "Point of no return: the next step is irreversible";

    private PlanDescriptions() {}

    /** Returns the text that is shown instead of a plan without steps. */
    public static String describeEmptyPlan(Plan plan) {
        return "No changes to cluster " + Messages.quote(plan.cluster()) + ". "
                + plan.strategy().reason();
    }

    /** Says how many entries a list omits, and where to find them. */
    static String describeOmitted(int count, String noun) {
        return "Not shown: " + Messages.formatCount(count, "more " + noun) + ". `stretchc show --details` lists all.";
    }

    /** Returns the label of the manual instructions: what the commands of a step show, or else what to do. */
    public static String labelInstructions(Step step) {
        return step.byHand().commands().isEmpty() ? "manually" : "check";
    }

    /** Returns the text that is shown instead of an empty loss report. */
    static String describeEmptyLossReport(Plan plan) {
        List<String> unknown =
                ConfigurationChange.findUnknownEffects(plan.scenario().configurationChanges());
        if (!unknown.isEmpty()) {
            return "Unknown. " + new ServerWarning.EffectUnknown(unknown).text();
        }
        List<ServerName> emptiedServers = plan.steps().stream()
                .filter(step -> step.action().is(EMPTIES_STORE))
                .flatMap(step -> Stream.ofNullable(step.action().server()))
                .toList();
        // A change of the topology starts only new servers with an empty store, and those have no data to lose.
        if (!emptiedServers.isEmpty() && !plan.scenario().changesTopology()) {
            return Messages.format("""
                    %s [starts|start] empty. If messages are missing from the cluster and an old store exists, \
                    back it up first.""", emptiedServers);
        }
        List<Step> streamChanges = plan.steps().stream()
                .filter(step -> step.action().stream() != null && !step.action().is(WAITS))
                .toList();
        if (streamChanges.isEmpty()) {
            return "None. No stream is affected.";
        }
        if (streamChanges.stream().anyMatch(PlanDescriptions::deletesMessages)) {
            // Plans of older stretchc versions have no loss entry for these messages.
            return "Messages that exceed the new stream limits are deleted immediately.";
        }
        if (streamChanges.stream().map(Step::action).anyMatch(PlanDescriptions::movesReplicaOrLeader)) {
            return "None. No step deletes a stored message.";
        }
        return "None at the time of planning. No replica moves.";
    }

    /** An edit that deletes messages is irreversible, although its setting can be changed back. */
    private static boolean deletesMessages(Step step) {
        return step.risk() == Risk.IRREVERSIBLE && step.undo() != null;
    }

    private static boolean movesReplicaOrLeader(Action action) {
        return action.is(CHANGES_REPLICAS) || action.removedStreamPeer() != null || action.is(MOVES_LEADER);
    }

    /** Names the technique that restores the meta quorum, or returns an empty string if the plan needs none. */
    public static String describeTechnique(Plan plan) {
        Technique technique = plan.strategy().technique();
        return technique == null ? "" : technique.title();
    }

    public static String describeRisk(Risk risk) {
        return switch (risk) {
            case SAFE -> "safe";
            case DISRUPTIVE -> "disruptive";
            case IRREVERSIBLE -> "IRREVERSIBLE";
        };
    }

    public static String describeUndo(Step step) {
        return step.undo() == null ? "not possible" : step.undo();
    }

    public static String describeTimeout(Step step) {
        long seconds = step.within().toSeconds();
        return seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
    }
}
