package io.stretchc.driver;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Undo;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells the operator to perform each action by hand. {@code apply} then waits until it observes the result.
 *
 * @param confirmation shows a prompt, and returns whether the operator confirmed it
 */
public record ManualDriver(Plan plan, ManualInstructions instructions, Predicate<String> confirmation)
        implements ServerRuntime {
    private static final String PROMPT_PREFIX = "MANUAL STEP: ";
    private static final String NO_INSTRUCTIONS = "follow the instructions for this step in the plan";

    @Override
    public Set<Capability> capabilities() {
        return Set.of();
    }

    /** Only the operator can see a server's store and variables. */
    @Override
    public List<HostProblem> preflight(List<Step> steps) {
        if (steps.stream().allMatch(step -> step.action().restartedServer() == null)) {
            return List.of();
        }
        return List.of(HostProblem.of(plan.cluster(), HostProblem.Kind.NOT_CHECKED, """
                It was not checked that the servers can start with their stores, because their restarts are manual. \
                Before you stop one, run `nats-server -t -c FILE` with its binary, directory and variables."""));
    }

    @Override
    public Outcome start(StartServer action) {
        String storeNote = action.blank() ? "Its store must be empty" : "Keep its store";
        return manualStep(
                asSentence(instructions.describeStart(action).orElseGet(() -> instructionsFor(action::equals))) + " "
                        + storeNote);
    }

    @Override
    public Outcome stop(StopServer action) {
        return manualStep(instructionsFor(action::equals));
    }

    /** A restart may also be a repair, which is not a step of the plan. */
    @Override
    public Outcome restart(RestartServer action, boolean isReachable) {
        return manualStep(findInstructions(action::equals)
                .orElse("restart the nats-server process of server " + action.server() + " on its host"));
    }

    @Override
    public Outcome upgrade(UpgradeServer action, boolean isReachable) {
        return manualStep(instructionsFor(action::equals));
    }

    @Override
    public Outcome retag(RetagServer action) {
        return manualStep(instructions.describeRetag(action).orElseGet(() -> instructionsFor(action::equals)));
    }

    /**
     * If the operator can be prompted, asks only for the new file. {@code apply} then sends the reload request itself,
     * and so learns whether the server rejects the configuration.
     */
    @Override
    public Outcome configure(ConfigureServer action, boolean isReachable) {
        Optional<String> deployment =
                action.isReloadedByRequest(plan.version()) ? instructions.describeDeployment(action) : Optional.empty();
        if (deployment.isPresent()
                && confirmation.test(
                        PROMPT_PREFIX + asSentence(deployment.get()) + "\nThen type `done` to reload the server: ")) {
            return new Outcome.Acted("The operator confirmed that the new file is deployed.");
        }
        return manualStep(instructions.describeConfigure(action).orElseGet(() -> instructionsFor(action::equals)));
    }

    @Override
    public Outcome reload(ServerName server) {
        return manualStep(instructions
                .describeReload(server)
                .orElseGet(() -> instructionsFor(action -> server.equals(action.retaggedServer()))));
    }

    @Override
    public Outcome copy(ServerName server) {
        return manualStep(instructionsFor(action -> action.serversToCopy().contains(server)));
    }

    private static Outcome manualStep(String text) {
        return new Outcome.ByPerson(
                PROMPT_PREFIX + asSentence(text) + " Apply continues when the cluster shows the result.");
    }

    private static String asSentence(String instructions) {
        return instructions.endsWith(".") ? instructions : instructions + ".";
    }

    private String instructionsFor(Predicate<Action> matcher) {
        return findInstructions(matcher).orElse(NO_INSTRUCTIONS);
    }

    private Optional<String> findInstructions(Predicate<Action> matcher) {
        return plan.steps().stream()
                .filter(step -> matcher.test(step.action()))
                .findFirst()
                .map(step -> step.byHand().instructions());
    }

    @Override
    public Undo rollBack(Action action, @Nullable Instant loadedAt) {
        return new Undo.Impossible("its steps are manual");
    }
}
