package io.stretchc.cli;

import io.stretchc.cli.common.DebugLogging;
import io.stretchc.language.diag.NameSuggester;
import java.util.ArrayList;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs the innermost command of a parsed command line, after rejecting two mistakes that picocli accepts. */
final class CommandExecutor implements IExecutionStrategy {
    @Override
    public int execute(ParseResult root) {
        ParseResult command = root;
        while (command.hasSubcommand()) {
            if (command.commandSpec().parent() != null) {
                rejectOptionsBeforeSubcommand(command);
            }
            command = command.subcommand();
        }
        rejectUnknownSubcommand(command);
        return new CommandLine.RunLast().execute(root);
    }

    /** In {@code plan --lost us recover}, the option belongs to {@code plan}, and the subcommand would ignore it. */
    private static void rejectOptionsBeforeSubcommand(ParseResult parent) {
        for (OptionSpec option : parent.matchedOptions()) {
            if (!option.longestName().equals(DebugLogging.OPTION)) {
                CommandSpec subcommand = parent.subcommand().commandSpec();
                throw new ParameterException(
                        subcommand.commandLine(),
                        "option `" + option.longestName() + "` must come after `" + subcommand.name() + "`");
            }
        }
    }

    /** For {@code lab nonsense --help}, picocli would print the help of {@code lab} and report success. */
    private static void rejectUnknownSubcommand(ParseResult command) {
        CommandSpec spec = command.commandSpec();
        var arguments = new ArrayList<>(command.unmatched());
        if (command.isUsageHelpRequested()) {
            command.matchedPositionals().stream()
                    .flatMap(positional -> positional.originalStringValues().stream())
                    .filter(argument -> isMistypedSubcommand(argument, spec))
                    .forEach(arguments::add);
        }
        if (!spec.subcommands().isEmpty() && arguments.stream().anyMatch(argument -> !argument.startsWith("-"))) {
            throw new UnmatchedArgumentException(spec.commandLine(), arguments);
        }
    }

    /** Any other argument is the topology, after which {@code --help} asks for the help of this command. */
    private static boolean isMistypedSubcommand(String argument, CommandSpec spec) {
        return argument.matches("[A-Za-z-]+")
                && NameSuggester.findClosest(argument, spec.subcommands().keySet())
                        .isPresent();
    }
}
