package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.EmptyStoreConfirmation;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Obtains the confirmation that a store is empty: from {@code --stores-empty}, or at a terminal before the start. */
final class EmptyStores implements EmptyStoreConfirmation {
    private final Console console;
    private final ApplyOptions options;

    /** The steps that were not done when this run began, which is when the operator gave the option. */
    private final List<Step> pending;

    /** The pending steps that an earlier run has begun: their servers may be running already. */
    private final List<Step> begun;

    EmptyStores(Console console, ApplyOptions options, Plan plan, Progress progress) {
        this.console = console;
        this.options = options;
        this.pending = plan.steps().stream()
                .filter(step -> !progress.isDone(step.id()))
                .toList();
        this.begun =
                pending.stream().filter(step -> progress.wasCalled(step.id())).toList();
    }

    @Override
    public boolean confirms(StartServer action, ServerModel server) {
        if (isConfirmedByOption(action)) {
            return true;
        }
        return options.canAsk(console)
                && console.ask(Messages.format("""
                    Server `%s` must start with an empty store, which stretchc cannot verify. On host `%s`, rename
                    `%s` if it contains files. Then type `empty`.""", server.name(), server.host(), server.storeDir()), "Answer")
                        .equals("empty");
    }

    /**
     * Returns the refusal if this run would reach a start whose empty store nobody can confirm.
     *
     * @param needsConfirmation whether the driver relies on the operator for the store of a start
     */
    Optional<String> refusal(Predicate<Action> needsConfirmation) {
        if (options.canAsk(console)) {
            return Optional.empty();
        }
        for (Step step : pending) {
            Action start = step.action();
            if (!begun.contains(step) && needsConfirmation.test(start) && !isConfirmedByOption(start)) {
                return Optional.of(describeRefusal(step, start));
            }
            if (step.id().text().equals(options.pauseAfter())) {
                break;
            }
        }
        return Optional.empty();
    }

    private String describeRefusal(Step step, Action start) {
        String remedy = findPendingStop(start)
                .map(stop -> Messages.format("""
                        Apply with `--pause-after %s`, rename the store, then resume with `--stores-empty`.""", stop.id()))
                .orElse("Check that all such stores are empty, then pass `--stores-empty`.");
        return Messages.format("""
                    server `%s` could start with old data

                    Step %s needs an empty store, but `lifecycle` has no `set_aside` command. No changes were made.

                    %s To automate this, add `set_aside` and create a new plan.""", start.server(), StepLabels.idAndTitle(step), remedy);
    }

    /** The option cannot be true of a server that is still to be stopped: it is using its store. */
    private boolean isConfirmedByOption(Action start) {
        return options.storesEmpty() && findPendingStop(start).isEmpty();
    }

    private Optional<Step> findPendingStop(Action start) {
        return pending.stream()
                .takeWhile(step -> !step.action().equals(start))
                .filter(step ->
                        Objects.equals(start.startedServer(), step.action().stoppedServer())
                                && step.action().role() == start.role())
                .findFirst();
    }
}
