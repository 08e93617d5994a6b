package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Chooses among the {@code plan} command lines that stretchc suggests.
 *
 * <p>This is the only place where a drill takes something from a message. A refusal has no machine-readable form, and
 * a drill must show that the printed command works. Only the command line is read, never the words around it.
 *
 * @param topologyPath the topology file, as it is written on a command line
 * @param permanentLoss whether the unreachable servers are permanently lost
 */
record SuggestedPlans(String topologyPath, boolean permanentLoss) {
    /** Matches a {@code plan} command line in backticks or on a line of its own. */
    private static final Pattern SUGGESTED_PLAN =
            Pattern.compile("(?:`|^)(" + SuggestedCommands.PLAN_COMMAND + "[^`]+)");

    private static final Set<String> SELECTING_OPTIONS = Set.of(
            "--lost",
            "--unavailable",
            "--drain",
            "--upgrade-to",
            "--rebuild",
            "--rejoin",
            "--only",
            "--by",
            "--stream");
    private static final Set<String> SELECTING_FLAGS =
            Set.of("--same-names", "--keep-stores", "--remove-stale-peers", "--undo");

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
        String preferredOption = permanentLoss ? "--lost" : "--unavailable";
        return candidates.stream()
                .filter(arguments -> arguments.contains(preferredOption))
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }

    /**
     * Returns the arguments before the topology file, and those after it that select the plan. The drill has its own
     * options for the connection and the output.
     */
    private List<String> planArguments(String command) {
        List<String> words = List.of(command.substring(SuggestedCommands.PLAN_COMMAND.length())
                .strip()
                .split(" +", -1));
        var arguments = new ArrayList<>(
                words.stream().takeWhile(word -> !word.equals(topologyPath)).toList());
        Iterator<String> rest = words.listIterator(arguments.size());
        while (rest.hasNext()) {
            String word = rest.next();
            if (SELECTING_OPTIONS.contains(word) && rest.hasNext()) {
                arguments.addAll(List.of(word, rest.next()));
            } else if (SELECTING_FLAGS.contains(word)) {
                arguments.add(word);
            }
        }
        return List.copyOf(arguments);
    }
}
