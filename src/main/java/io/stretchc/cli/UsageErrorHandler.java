package io.stretchc.cli;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.language.diag.NameSuggester;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.ErrorText;
import io.stretchc.render.Screen;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports an invalid command line: the mistake, a suggestion if there is one, and the synopsis. */
record UsageErrorHandler(Screen screen) implements CommandLine.IParameterExceptionHandler {
    @Override
    public int handleParseException(ParameterException e, String[] args) {
        CommandLine command = e.getCommandLine();
        PrintWriter err = command.getErr();
        err.println(ErrorText.render(describe(e), screen));
        err.println();
        boolean lacksSubcommand = !command.getSubcommands().isEmpty()
                && command.getCommandSpec().positionalParameters().isEmpty()
                && !(e instanceof UnmatchedArgumentException);
        if (lacksSubcommand) {
            command.usage(err);
        } else {
            err.print(HelpLayout.synopsis(command.getCommandSpec()));
            err.println("Run `" + command.getCommandSpec().qualifiedName() + " --help` for details.");
        }
        return ExitCode.USAGE.number();
    }

    private static String describe(ParameterException e) {
        if (e instanceof UnmatchedArgumentException unmatched) {
            return describeUnmatched(unmatched.getUnmatched().get(0), e.getCommandLine());
        }
        String message = String.valueOf(e.getMessage());
        if (e.getCause() instanceof UsageException) {
            return message.lines().map(Messages::sanitizeSentence).collect(Collectors.joining("\n"));
        }
        return Messages.sanitizeSentence(message); // picocli repeats arguments as they were typed
    }

    private static String describeUnmatched(String argument, CommandLine command) {
        if (argument.startsWith("-") && argument.length() > 1) {
            String option = argument.replaceFirst("=.*", "");
            return withSuggestion(
                    "unknown option " + Messages.quote(option),
                    NameSuggester.didYouMean(
                            option, command.getCommandSpec().optionsMap().keySet()));
        }
        if (command.getSubcommands().isEmpty()) {
            return "unexpected argument " + Messages.quote(argument);
        }
        String suggestion = guessCommand(argument, command)
                .map(guess -> " Did you mean `" + guess + "`?")
                .orElseGet(() -> NameSuggester.didYouMean(
                        argument, command.getSubcommands().keySet()));
        return withSuggestion("unknown command " + Messages.quote(argument), suggestion);
    }

    private static String withSuggestion(String mistake, String suggestion) {
        return suggestion.isEmpty() ? mistake : mistake + "\n\n" + suggestion.strip();
    }

    /** Recognises common mistakes that are not misspellings. */
    private static Optional<String> guessCommand(String argument, CommandLine command) {
        if (argument.equals("check")) {
            return Optional.of("validate");
        }
        if (argument.matches(".+\\.ya?ml")) {
            return Optional.of("plan " + DisplayedArgument.quote(argument));
        }
        CommandLine lab = command.getSubcommands().get("lab");
        if (lab != null && lab.getSubcommands().containsKey(argument)) {
            return Optional.of("lab " + argument);
        }
        return Optional.empty();
    }
}
