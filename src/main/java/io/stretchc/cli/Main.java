package io.stretchc.cli;

import io.stretchc.application.drill.CommandLineProgram;
import io.stretchc.application.lab.LabDirectory;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Terminal;
import io.stretchc.cli.common.SystemClock;
import java.io.BufferedInputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** The entry point: connects the console to the process, configures picocli, and runs {@link StretchcCommand}. */
public final class Main {
    private static final int DEFAULT_HELP_WIDTH = 100;

    /** The smallest width that picocli accepts. */
    private static final int MIN_HELP_WIDTH = 55;

    private Main() {}

    /** Runs the program and ends the process with its exit code. */
    public static void main(String[] args) {
        // Otherwise Bouncy Castle, which signs with nkeys, unpacks native code to a temporary directory and leaves it.
        System.setProperty("org.bouncycastle.native.cpu_variant", "java");
        // A restarted pod has a new address, and by default Java keeps the old one for 30 s.
        System.setProperty("sun.net.inetaddr.ttl", "2");
        var standardOutput = new ResultStream(new FileOutputStream(FileDescriptor.out));
        var out = new PrintWriter(new OutputStreamWriter(standardOutput, StandardCharsets.UTF_8));
        var err = new PrintWriter(
                new FileOutputStream(FileDescriptor.err), /* autoFlush= */ true, StandardCharsets.UTF_8);
        // Without the buffer, Java 17 asks a FileInputStream for its position, which a pipe does not have.
        var in = new BufferedInputStream(new FileInputStream(FileDescriptor.in));
        Terminal terminal = Terminal.of(System.getProperty("stretchc.terminal", ""));
        Console console = createConsole(out, err, in, System.getenv(), terminal, SystemClock.sinceProcessStart());

        int exitCode = run(console.startWaitIndicator(), args);
        if (standardOutput.hasFailed()) {
            console.printError("cannot write to standard output; the output is incomplete");
            exitCode = ExitCode.UNREACHABLE.number();
        }
        // System.exit would block after Ctrl-C, while the shutdown hook of `lab load` waits for this thread.
        Runtime.getRuntime().halt(exitCode);
    }

    /** Runs a command line in this process, and returns its exit code. */
    public static int run(
            PrintWriter out,
            PrintWriter err,
            InputStream in,
            Map<String, String> environment,
            Terminal terminal,
            String... args) {
        return run(createConsole(out, err, in, environment, terminal, SystemClock.sinceNow()), args);
    }

    private static int run(Console givenConsole, String... args) {
        boolean allowsColour =
                givenConsole.environment().getOrDefault("NO_COLOR", "").isEmpty();
        Console console = allowsColour ? givenConsole : givenConsole.withoutColour();
        var bugReporter = new BugReporter(console.environment(), console.messageScreen());
        String[] expandedArgs = expandAliases(args);
        CommandLine commandLine = createCommandLine(console, bugReporter, List.of(expandedArgs));
        try {
            return commandLine.execute(expandedArgs);
        } catch (StackOverflowError | OutOfMemoryError | LinkageError e) {
            return bugReporter.report(e, commandLine).number(); // picocli handles only exceptions
        } finally {
            console.podAccess().close();
            console.out().flush();
            console.err().flush();
        }
    }

    /** Returns this program for drills, which run the same commands as an operator. */
    static CommandLineProgram asProgram() {
        return new CommandLineProgram(Main.class, Main::run);
    }

    private static Console createConsole(
            PrintWriter out,
            PrintWriter err,
            InputStream in,
            Map<String, String> environment,
            Terminal terminal,
            SystemClock clock) {
        var variables = new TreeMap<>(environment);
        return new Console(out, err, in, variables, terminal, terminal, new LabDirectory(variables), clock);
    }

    private static CommandLine createCommandLine(Console console, BugReporter bugReporter, List<String> args) {
        var commandLine = new CommandLine(new StretchcCommand(console));
        StretchcCommand.subcommandsFor(args).forEach(commandLine::addSubcommand);
        HelpLayout.install(commandLine);
        return commandLine
                .setOut(console.out())
                .setErr(console.err())
                .setColorScheme(
                        CommandLine.Help.defaultColorScheme(console.colour().out() ? Ansi.ON : Ansi.OFF))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setAllowSubcommandsAsOptionParameters(true) // as in `plan --only replace` or `plan --lost home`
                .setUsageHelpAutoWidth(false)
                .setUsageHelpWidth(helpWidth(console))
                .setParameterExceptionHandler(new UsageErrorHandler(console.messageScreen()))
                .setExecutionStrategy(new CommandExecutor())
                .setExecutionExceptionHandler(bugReporter)
                .registerConverter(Integer.class, new IntegerConverter())
                .registerConverter(int.class, new IntegerConverter());
    }

    private static int helpWidth(Console console) {
        int columns = console.screen().columns();
        return columns == 0 ? DEFAULT_HELP_WIDTH : Math.max(MIN_HELP_WIDTH, columns);
    }

    /** Turns {@code help COMMAND} into {@code COMMAND --help}, and {@code version} into {@code --version}. */
    private static String[] expandAliases(String... args) {
        if (args.length > 0 && args[0].equals("help")) {
            return Stream.concat(Arrays.stream(args).skip(1), Stream.of("--help"))
                    .toArray(String[]::new);
        }
        if (args.length == 1 && args[0].equals("version")) {
            return new String[] {"--version"};
        }
        return args;
    }
}
