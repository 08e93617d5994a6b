package io.stretchc.render.shell;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The {@code --context} options that the commands of a plan use, for the commands that a runbook adds to them. */
public final class ShellContexts {
    private static final String CONTEXT_OPTION = "--context=";

    private final String system;
    private final Map<String, String> optionByAccount = new TreeMap<>();

    public ShellContexts(Plan plan) {
        system = findContextOption(plan.steps().get(0)).orElse(CONTEXT_OPTION + "SYS");
        for (Step step : plan.steps()) {
            StreamId stream = step.action().stream();
            if (stream != null
                    && !step.action().is(Trait.USES_SYSTEM_ACCOUNT)
                    && !optionByAccount.containsKey(stream.account())) {
                findContextOption(step).ifPresent(option -> optionByAccount.put(stream.account(), option));
            }
        }
    }

    /** Returns the option for the system account, quoted for a shell. */
    public String system() {
        return ShellWord.quote(system);
    }

    /** Returns a command of the {@code nats} CLI for a stream, such as {@code stream info}. */
    public String streamCommand(String subcommand, StreamId stream) {
        String option = optionByAccount.getOrDefault(stream.account(), CONTEXT_OPTION + stream.account());
        String endOfOptions = stream.name().startsWith("-") ? " --" : "";
        return "nats " + subcommand + " " + ShellWord.quote(option) + endOfOptions + " "
                + ShellWord.quote(stream.name());
    }

    private static Optional<String> findContextOption(Step step) {
        return step.byHand().commands().stream()
                .flatMap(command -> ShellWord.splitLine(command).stream())
                .flatMap(List::stream)
                .filter(word -> word.startsWith(CONTEXT_OPTION))
                .findFirst();
    }
}
