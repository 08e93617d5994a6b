package io.stretchc.application.apply;

import io.stretchc.cluster.status.DisplayedArgument;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats the {@code plan} command with which an operator replaces the plan that {@code apply} was given.
 *
 * @param topology the topology file
 * @param hasBegun whether the plan is partly applied
 */
public record PlanCommandLine(ApplyOptions options, Path topology, boolean hasBegun) {
    /** Returns the command with these options, on a line of its own. */
    public String format(List<String> arguments) {
        return "\n  stretchc plan "
                + arguments.stream()
                        .map(argument -> DisplayedArgument.quote(argument) + " ")
                        .collect(Collectors.joining())
                + options.commandArguments(topology)
                + (options.file().equals("-") ? "" : " -o " + DisplayedArgument.quote(outputFile()));
    }

    /** {@code plan} does not replace a plan that is partly applied, and the operator may still have to resume it. */
    private String outputFile() {
        Path file = Path.of(options.file());
        return hasBegun ? file.resolveSibling("new-" + file.getFileName()).toString() : options.file();
    }
}
