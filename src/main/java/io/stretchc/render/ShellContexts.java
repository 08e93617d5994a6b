package io.stretchc.render;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The {@code --context} options that the commands of a plan use, for the commands that a runbook adds to them. */
final class ShellContexts {
    private static final String OPTION = "--context=";

    private final String system;
    private final Map<String, String> byAccount = new TreeMap<>();

    ShellContexts(Plan plan) {
        system = optionOf(plan.steps().get(0)).orElse(OPTION + "SYS");
        for (Step step : plan.steps()) {
            StreamId stream = step.action().stream();
            if (stream != null && !byAccount.containsKey(stream.account())) {
                optionOf(step).ifPresent(option -> byAccount.put(stream.account(), option));
            }
        }
    }

    /** The option for the system account, quoted for a shell. */
    String system() {
        return ShellWord.of(system);
    }

    /** A command of the {@code nats} CLI, such as {@code stream info}, for a stream. */
    String command(String subcommand, StreamId stream) {
        String option = byAccount.getOrDefault(stream.account(), OPTION + stream.account());
        String endOfOptions = stream.name().startsWith("-") ? " --" : "";
        return "nats " + subcommand + " " + ShellWord.of(option) + endOfOptions + " " + ShellWord.of(stream.name());
    }

    private static Optional<String> optionOf(Step step) {
        return step.byHand().commands().stream()
                .flatMap(command -> ShellWord.words(command).stream())
                .flatMap(List::stream)
                .filter(word -> word.startsWith(OPTION))
                .findFirst();
    }
}
