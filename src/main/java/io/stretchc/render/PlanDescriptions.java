package io.stretchc.render;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;
import static io.stretchc.recovery.steps.Trait.EMPTIES_STORE;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.stream.Stream;

/** The texts that the renderers of plans share. Names are not escaped; each renderer does that. */
final class PlanDescriptions {
    /** Tells the operator what the commands of the steps need. */
    static final String CONTEXTS_NOTE =
            "The `nats` commands need contexts. `stretchc compile` writes them to `out/<cluster>/contexts`;"
                    + " copy them from there to `~/.config/nats/context`.";

    /** Tells the operator where to find the commands that a page omits. */
    static final String OMITTED_COMMANDS_NOTE = "`stretchc show --format shell` has the commands of all.";

    private PlanDescriptions() {}

    /** Returns the text that is shown instead of a plan without steps. */
    static String describeEmptyPlan(Plan plan) {
        return "No changes to cluster " + Messages.quote(plan.cluster()) + ". "
                + plan.strategy().reason();
    }

    /** Says how many steps the plan has, and which one is the point of no return. */
    static String summarizeSteps(Plan plan) {
        List<Step> steps = plan.steps();
        String count = Messages.formatCount(steps.size(), "step");
        for (int i = 0; i < steps.size(); i++) {
            if (plan.isPointOfNoReturn(steps.get(i))) {
                return count + "; from step " + (i + 1) + " on, there is no way back.";
            }
        }
        return count + "; all can be undone.";
    }

    /** Returns the text that is shown instead of an empty loss report. */
    static String describeEmptyLossReport(Plan plan) {
        List<ServerName> emptiedServers = plan.steps().stream()
                .filter(step -> step.action().is(EMPTIES_STORE))
                .flatMap(step -> Stream.ofNullable(step.action().server()))
                .toList();
        // A change of the topology starts only new servers with an empty store, and those have no data to lose.
        if (!emptiedServers.isEmpty() && !plan.scenario().changesTopology()) {
            return "The JetStream data on " + Messages.quoteAll(emptiedServers)
                    + " is deleted. Copy it first if you miss messages.";
        }
        List<Step> streamChanges = plan.steps().stream()
                .filter(step -> step.action().stream() != null && !step.action().is(WAITS))
                .toList();
        if (streamChanges.isEmpty()) {
            return "Nothing: no stream is affected.";
        }
        if (streamChanges.stream().anyMatch(PlanDescriptions::deletesMessages)) {
            // Plans of older stretchc versions have no loss entry for these messages.
            return "Messages that the new settings of streams do not keep: nats-server deletes them at once.";
        }
        if (streamChanges.stream().map(Step::action).anyMatch(PlanDescriptions::movesReplicaOrLeader)) {
            return "Nothing: a stream leaves a server only when others hold all of its messages.";
        }
        return "Nothing: every stream stays on its servers.";
    }

    /** An edit that deletes messages is irreversible, although its setting can be changed back. */
    private static boolean deletesMessages(Step step) {
        return step.risk() == Risk.IRREVERSIBLE && step.undo() != null;
    }

    private static boolean movesReplicaOrLeader(Action action) {
        return action.is(CHANGES_REPLICAS) || action.removedStreamPeer() != null || action.is(MOVES_LEADER);
    }

    /** Names the technique that restores the meta quorum, or returns an empty string if the plan needs none. */
    static String describeTechnique(Plan plan) {
        Technique technique = plan.strategy().technique();
        return technique == null ? "" : technique.title();
    }

    static String describeRisk(Risk risk) {
        return switch (risk) {
            case SAFE -> "safe";
            case DISRUPTIVE -> "disruptive";
            case IRREVERSIBLE -> "IRREVERSIBLE";
        };
    }

    static String describeUndo(Step step) {
        return step.undo() == null ? "cannot be undone" : step.undo();
    }

    static String describeTimeout(Step step) {
        long seconds = step.within().toSeconds();
        return seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
    }
}
