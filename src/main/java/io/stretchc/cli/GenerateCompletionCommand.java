package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** {@code stretchc generate-completion}: prints picocli's shell completion script. */
@Command(
        name = "generate-completion",
        description = "Print a completion script for bash and zsh.",
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  source <(stretchc generate-completion)")
final class GenerateCompletionCommand extends AbstractCommand {
    @Override
    protected ExitCode run(Console console) {
        revealHidden(rootSpec());
        console.print(AutoComplete.bash(rootSpec().name(), rootSpec().commandLine()) + "\n");
        return ExitCode.OK;
    }

    /** picocli omits what the help hides, but scenario subcommands and former option names still work. */
    private static void revealHidden(CommandSpec command) {
        command.usageMessage().hidden(false);
        for (OptionSpec option : List.copyOf(command.options())) {
            if (option.hidden()) {
                command.remove(option);
                command.addOption(option.toBuilder().hidden(false).build());
            }
        }
        command.subcommands().values().forEach(subcommand -> revealHidden(subcommand.getCommandSpec()));
    }
}
