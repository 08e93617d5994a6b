package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RemovePeerId;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;

/** Builds and proves plans whose steps have no conditions, for the safety rules that do not depend on conditions. */
public final class BarePlans {
    private BarePlans() {}

    /** Removes a server whose name is known from a stream. */
    static RemoveStreamPeer remap(StreamId stream, ServerName server) {
        return new RemoveStreamPeer(stream, server.peerId(), server);
    }

    /**
     * Proves a plan, ignoring the rule EFFECT. Also asserts that it violates the same rules when peers are removed by
     * id instead of by name.
     */
    static Proof prove(World start, List<Action> plan, List<LossEntry> losses, Scenario scenario) {
        Proof proof = proveWithoutEffectRule(start, plan, losses, scenario);
        List<Action> byId = plan.stream().map(BarePlans::removingById).toList();
        assertThat(violatedRules(proveWithoutEffectRule(start, byId, losses, scenario)))
                .as("%s", byId)
                .isEqualTo(violatedRules(proof));
        return proof;
    }

    private static Action removingById(Action action) {
        return action instanceof RemovePeer remove
                ? new RemovePeerId(remove.server().peerId())
                : action;
    }

    private static List<String> violatedRules(Proof proof) {
        return proof.violations().stream().map(v -> v.step() + " " + v.rule()).toList();
    }

    private static Proof proveWithoutEffectRule(
            World start, List<Action> plan, List<LossEntry> losses, Scenario scenario) {
        Proof proof = Simulator.prove(start, steps(plan), losses, scenario, OwnerScope.NONE);
        return new Proof(
                proof.violations().stream()
                        .filter(v -> v.rule() != SafetyRule.EFFECT)
                        .toList(),
                proof.prefixes());
    }

    public static List<Step> steps(List<Action> plan) {
        return plan.stream().map(a -> step(a, List.of(), List.of())).toList();
    }

    static Step step(Action action, List<Condition> before, List<Condition> after) {
        List<String> commands = action.commands().stream().map(Enum::name).toList();
        return new Step(
                new StepId("step"),
                action,
                before,
                after,
                Duration.ofMinutes(1),
                Risk.SAFE,
                null,
                new ByHand(commands, ""),
                "");
    }
}
