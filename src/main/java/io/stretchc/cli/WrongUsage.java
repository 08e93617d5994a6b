package io.stretchc.cli;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Nearest;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports a command line that cannot be parsed: what is wrong, what may be meant, and the synopsis. */
final class WrongUsage implements CommandLine.IParameterExceptionHandler {
    @Override
    public int handleParseException(ParameterException e, String[] args) {
        CommandLine command = e.getCommandLine();
        PrintWriter err = command.getErr();
        String message = e instanceof UnmatchedArgumentException unmatched
                ? unmatched(unmatched, command)
                : Messages.sentence(String.valueOf(e.getMessage()));
        err.println("stretchc: " + message);
        boolean lost = !command.getSubcommands().isEmpty()
                && command.getCommandSpec().positionalParameters().isEmpty()
                && !(e instanceof UnmatchedArgumentException);
        if (lost) {
            command.usage(err);
        } else {
            err.print("Usage: " + command.getHelp().synopsis("Usage: ".length()));
            err.println("`" + command.getCommandSpec().qualifiedName() + " --help` shows all options.");
        }
        return ExitCode.USAGE.number();
    }

    private static String unmatched(UnmatchedArgumentException e, CommandLine command) {
        String first = e.getUnmatched().get(0);
        if (first.startsWith("-") && first.length() > 1) {
            String name = first.replaceFirst("=.*", "");
            return "There is no option " + Messages.of(name) + "."
                    + Nearest.question(
                            name, command.getCommandSpec().optionsMap().keySet());
        }
        if (!command.getSubcommands().isEmpty()) {
            CommandLine lab = command.getSubcommands().get("lab");
            String meant = first.equals("check")
                    ? "validate"
                    : first.matches(".+\\.ya?ml")
                            ? "plan " + ShownWord.of(first)
                            : lab != null && lab.getSubcommands().containsKey(first) ? "lab " + first : "";
            return "There is no command " + Messages.of(first) + "."
                    + (meant.isEmpty()
                            ? Nearest.question(first, command.getSubcommands().keySet())
                            : " Did you mean `" + meant + "`?");
        }
        return Messages.of(first) + " is an unexpected argument.";
    }

    /** Parses a whole number; the library's own message would be "not an int". */
    static final class WholeNumber implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String value) {
            try {
                return Integer.valueOf(value);
            } catch (NumberFormatException e) {
                throw new TypeConversionException(Messages.of(value) + " is not a whole number");
            }
        }
    }
}
