package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses among the {@code plan} command lines that stretchc suggests.
 *
 * <p>This is the only place where a drill takes something from a message. A refusal has no machine-readable form, and
 * a drill must show that the printed command leads on. Only the command line is read, never the words around it.
 *
 * @param topologyPath the topology file, as it is written on a command line
 * @param permanentLoss whether the lost servers are gone for good
 */
record SuggestedPlans(String topologyPath, boolean permanentLoss) {

    /** Matches a {@code plan} command line in backticks or on a line of its own. */
    private static final Pattern SUGGESTED_PLAN =
            Pattern.compile("(?:`|^)(" + SuggestedCommands.PLAN_COMMAND + "[^`]+)");

    /** Returns the arguments of the plan that a refusal suggests; empty if it suggests none. */
    Optional<List<String>> findIn(CommandResult refusal) {
        return choose(refusal.lastLines().stream()
                .flatMap(line -> SUGGESTED_PLAN.matcher(line).results())
                .map(match -> match.group(1))
                .toList());
    }

    /**
     * Chooses among suggested {@code plan} command lines, and returns the arguments of the chosen one. The operator
     * knows whether the loss is permanent, and prefers the command that says so.
     */
    Optional<List<String>> choose(List<String> commands) {
        List<List<String>> candidates =
                commands.stream().map(this::planArguments).toList();
        String preferredOption = permanentLoss ? "--lost" : "--away";
        return candidates.stream()
                .filter(arguments -> arguments.contains(preferredOption))
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }

    /** Returns the arguments between {@code stretchc plan} and the topology file. */
    private List<String> planArguments(String command) {
        return Stream.of(command.substring(SuggestedCommands.PLAN_COMMAND.length())
                        .split(" ", -1))
                .takeWhile(argument -> !argument.equals(topologyPath))
                .toList();
    }
}
