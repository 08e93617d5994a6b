package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** {@code stretchc generate-completion}: prints picocli's shell completion script. */
@Command(
        name = "generate-completion",
        description = "Print a completion script for bash and zsh.",
        optionListHeading = "Options:%n",
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  source <(stretchc generate-completion)")
final class GenerateCompletionCommand extends AbstractCommand {
    @Override
    ExitCode run(Console console) {
        console.print(AutoComplete.bash(rootSpec().name(), rootSpec().commandLine()) + "\n");
        return ExitCode.OK;
    }
}
