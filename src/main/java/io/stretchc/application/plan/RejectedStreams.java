package io.stretchc.application.plan;

import io.stretchc.compiler.check.RuleSet;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses a change that would stop at a stream which nats-server rejects. Such a stream never prevents a recovery. */
final class RejectedStreams {
    private RejectedStreams() {}

    static PlanResult refuseIfSent(PlanResult result, ResolvedTopology topology) {
        if (!(result instanceof PlanResult.Planned planned
                && isChange(planned.plan().scenario()))) {
            return result;
        }
        Set<StreamId> sent = planned.plan().steps().stream()
                .map(Step::action)
                .filter(action -> action.is(Trait.CREATES_STREAM)
                        || !action.settingChanges().isEmpty())
                .flatMap(action -> Stream.ofNullable(action.stream()))
                .collect(Collectors.toSet());
        List<Refusal> refusals = RuleSet.findRejections(topology, stream -> sent.contains(StreamId.of(stream))).stream()
                .map(Refusal::ofRejection)
                .toList();
        return refusals.isEmpty() ? result : new PlanResult.Refused(refusals);
    }

    private static boolean isChange(Scenario scenario) {
        return scenario instanceof Scenario.Converge
                || (scenario instanceof Scenario.Start start && start.isFirstDeployment());
    }
}
