package io.stretchc.application.plan;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MissingReply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.diagnosis.ClusterDiagnosis;
import io.stretchc.recovery.plan.diagnosis.ScenarioSelector;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks on the real cluster whether the topology has changes that are still to be deployed. A plan with stages, a repair and
 * a plan that leaves something out know that only from a forecast.
 */
public final class UndeployedChanges {
    private static final int MAX_LISTED = 10;

    private final Console console;
    private final Connection connection;
    private final List<String> changes = new ArrayList<>();

    public UndeployedChanges(Console console, Connection connection) {
        this.console = console;
        this.connection = connection;
    }

    /** Reports what is missing, and returns the exit code of {@code apply}. */
    public ExitCode check(Path topologyFile) throws QueryFault {
        PlanRequest request = PlanRequest.forCheck(topologyFile, connection);
        PlanCreator.Outcome outcome = new PlanCreator(console.withoutMessages(), request)
                .planOnly(this::planChange, PlanCreator.Extent.FIRST_PLAN);
        PlanResult result = outcome.result();
        if (result instanceof PlanResult.Refused refused) {
            return report(
                    request,
                    "Changes cannot be planned now. " + refused.reasons().get(0).problem());
        }
        if (result instanceof PlanResult.Planned planned) {
            changes.addAll(ScenarioSelector.listChanges(planned.plan()));
        }
        if (!changes.isEmpty()) {
            return report(request, "Still to do: " + Messages.joinAbbreviated(changes, MAX_LISTED, MAX_LISTED) + ".");
        }
        Optional<MissingReply> missing = outcome.findMissingReply();
        if (missing.isPresent()) {
            throw missing.get().toFault();
        }
        return ExitCode.OK;
    }

    private PlanResult planChange(LiveTopology topology, PlanInput input) {
        ClusterDiagnosis.findPendingUpgrade(input)
                .ifPresent(version -> changes.add("Upgrade to nats-server " + version));
        return ConfigChangeGoal.withDefaults(console.withoutMessages()).plan(topology, input);
    }

    /** Reports the failure, with a sentence about its evidence. */
    public ExitCode report(PlanRequest request, String evidence) {
        String command = Stretchc.plan()
                .withOutputFile("plan.yaml")
                .render(DisplayedArgument.quote(request.file()) + connection.toArguments());
        return console.fail(
                ExitCode.DIFFERENT,
                "the topology is not deployed\n\nAll steps of the plan are done. " + evidence
                        + "\n\nTo plan the rest:\n  " + command);
    }
}
