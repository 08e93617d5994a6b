package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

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

    /** picocli omits what the help hides, but the subcommands of {@code plan} are to be completed too. */
    private static void revealHidden(CommandSpec command) {
        command.usageMessage().hidden(false);
        command.subcommands().values().forEach(subcommand -> revealHidden(subcommand.getCommandSpec()));
    }
}
