package io.stretchc.cli;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.nats.CredentialsException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The base of all commands: a console, and an exit code as the result. */
abstract class Command extends Options implements Callable<Integer> {
    final CommandSpec spec = CommandSpec.wrapWithoutInspection(this);

    /**
     * Declares the help, which each command has as a field before its options: what it does, in paragraphs with an empty line
     * between them, and then examples, indented by two blanks.
     */
    final String says(String help) {
        String[] parts = help.stripTrailing().split("\n\n(?=  )", 2);
        List<String> examples = parts[1].lines().toList();
        spec.usageMessage()
                .description(Stream.of(parts[0].split("\n\n", -1))
                        .map(Messages::joined)
                        .toArray(String[]::new))
                .footerHeading(examples.size() == 1 ? "%nExample:%n" : "%nExamples:%n")
                .footer(examples.toArray(String[]::new));
        return help;
    }

    /** Runs the command. A fault that it throws is reported, and ends the program with the exit code for it. */
    abstract ExitCode run(Console console) throws StretchcException;

    /** The command for the command line, with all of its options. */
    CommandSpec spec() {
        all.forEach(spec::add);
        return spec;
    }

    /** The topology file: the one that is given, else that of the environment, else that of the only lab that runs. */
    final String topology(@Nullable String given, ConnectionOptions connection, Console console)
            throws CredentialsException {
        if (given != null) {
            return given;
        }
        String named = console.environment().getOrDefault("STRETCHC_TOPOLOGY", "");
        return !named.isEmpty()
                ? named
                : connection
                        .ofLab(console)
                        .orElseThrow(() -> misuse("A topology is missing: name its file, or set STRETCHC_TOPOLOGY."));
    }

    /** The topology of a file; null if none is given. */
    static @Nullable ResolvedTopology read(Console console, @Nullable String file) {
        return file == null ? null : TopologyLoader.read(console, file, null);
    }

    @Override
    public final Integer call() {
        Console console = Main.console(spec);
        console.waits("`" + spec.qualifiedName() + "` is at work");
        try {
            return run(console).number();
        } catch (StretchcException e) {
            return console.end(ExitCode.of(e), e.getMessage()).number();
        } catch (CommandExitException e) {
            return (e.getMessage() == null ? e.exit() : console.end(e.exit(), e.getMessage())).number();
        }
    }
}
