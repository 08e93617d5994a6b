package io.stretchc.recovery.plan.converge;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.ReplacementRules;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.stream.Stream;

/** Refuses a change of streams that must be replaced first. No step does that: it is a stage of its own. */
public record UnreplacedStreams(PlanInput input) {
    public PlanResult refuse(Scenario.Converge change, PlanResult result) {
        List<Refusal> others = result instanceof PlanResult.Refused refused ? refused.reasons() : List.of();
        ServerVersion version = input.snapshot().oldestVersion().orElse(null);
        // An upgrade comes first, and may make the replacement possible.
        if (version == null || others.stream().anyMatch(refusal -> refusal.reason() == Refusal.Reason.VERSIONS)) {
            return result;
        }
        var rules = new ReplacementRules(input.topology(), input.snapshot().streams(), version);
        List<Refusal> own = input.topology().source().streams().stream()
                .filter(declared -> change.changes(StreamId.of(declared)))
                .flatMap(declared -> PendingReplacement.find(declared, input.snapshot()).stream())
                .map(pending ->
                        rules.findRefusal(pending).orElseGet(() -> ReplacementRules.refuseWithoutStage(pending)))
                .toList();
        if (own.isEmpty()) {
            return result;
        }
        Stream<Refusal> unrelated =
                others.stream().filter(refusal -> refusal.reason() != Refusal.Reason.UNSUPPORTED_CHANGE);
        return new PlanResult.Refused(Stream.concat(unrelated, own.stream()).toList());
    }
}
