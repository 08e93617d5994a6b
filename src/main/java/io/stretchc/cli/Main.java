package io.stretchc.cli;

import io.stretchc.application.lab.LabDirectory;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Terminal;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code stretchc} command. */
public final class Main implements Runnable {
    private static final String COMPLETION = "generate-completion";

    /** In the order of the overview. */
    private static final List<String> COMMANDS = List.of("""
            init import validate explain compile arbiter observe backup restore-stream salvage ok-to-stop ok-to-start
            simulate diff drift graph status verify plan show apply lab drill generate-completion""".split("\\s+"));

    private final Console console;
    private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this);

    private Main(Console console) {
        this.console = console;
    }

    /** Runs the program and ends the process with its exit code. */
    public static void main(String[] args) {
        // otherwise the library that signs with nkeys unpacks native code to a temporary directory, and leaves it there
        System.setProperty("org.bouncycastle.native.cpu_variant", "java");
        // no option has such a value, and loading these classes takes time
        System.setProperty("picocli.converters.excludes", "java[.](sql|time).+");

        var results = new ResultStream(new java.io.FileOutputStream(java.io.FileDescriptor.out));
        var out = new PrintWriter(new OutputStreamWriter(results, StandardCharsets.UTF_8));
        var err = new PrintWriter(
                new OutputStreamWriter(
                        new java.io.FileOutputStream(java.io.FileDescriptor.err), StandardCharsets.UTF_8),
                true);
        var colour = Terminal.of(System.getProperty("stretchc.terminal", ""));
        // buffered, since Java 17 asks a FileInputStream for its position, which a pipe does not have
        var in = new java.io.BufferedInputStream(new java.io.FileInputStream(java.io.FileDescriptor.in));
        var console = new Console(
                out,
                err,
                in,
                new TreeMap<>(System.getenv()),
                colour,
                colour,
                new LabDirectory(System.getenv()),
                new SystemClock(true));
        int code = run(console.alive(), args);
        out.flush();
        if (results.failed()) {
            err.println("stretchc: standard output could not be written; the results above are not complete.");
            code = ExitCode.UNREACHABLE.number();
        }
        err.flush();
        Runtime.getRuntime().halt(code); // nothing is left to clean up, and a shutdown would cost time
    }

    /** Runs a command line like the process does, without ending the process. */
    public static int run(
            PrintWriter out,
            PrintWriter err,
            InputStream in,
            Map<String, String> environment,
            Terminal terminal,
            String... args) {
        var console = new Console(
                out,
                err,
                in,
                new TreeMap<>(environment),
                terminal,
                terminal,
                new LabDirectory(environment),
                new SystemClock());
        return run(console, args);
    }

    static int run(Console asked, String... words) {
        String[] args = spoken(words);
        Console console = asked.environment().getOrDefault("NO_COLOR", "").isEmpty() ? asked : asked.uncoloured();
        var commands = new CommandLine(new Main(console).described());
        subcommands(commands, args);
        commands.setOut(console.out())
                .setErr(console.err())
                .setColorScheme(CommandLine.Help.defaultColorScheme(
                        console.colour().out() ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpAutoWidth(false)
                .setUsageHelpWidth(columns(console))
                .setParameterExceptionHandler(new WrongUsage())
                .setExecutionStrategy(new Calling())
                .setExecutionExceptionHandler(new Failing(console.environment()))
                .registerConverter(Integer.class, new WrongUsage.WholeNumber())
                .registerConverter(int.class, new WrongUsage.WholeNumber());
        int code = execute(commands, console.environment(), args);
        console.out().flush();
        console.err().flush();
        return code;
    }

    /** The width of help: the library wants 55 columns at least. */
    private static int columns(Console console) {
        int columns = console.screen().columns();
        return columns == 0 ? 100 : Math.max(55, columns);
    }

    /** The words as the library knows them: {@code help COMMAND} is {@code COMMAND --help}. */
    private static String[] spoken(String... words) {
        if (words.length > 0 && words[0].equals("help")) {
            return Stream.concat(Arrays.stream(words).skip(1), Stream.of("--help"))
                    .toArray(String[]::new);
        }
        return words.length == 1 && words[0].equals("version") ? new String[] {"--version"} : words;
    }

    private CommandSpec described() {
        spec.name("stretchc")
                .scopeType(CommandLine.ScopeType.INHERIT)
                .versionProvider(new Version())
                .addOption(OptionSpec.builder("-h", "--help")
                        .type(boolean.class)
                        .usageHelp(true)
                        .scopeType(CommandLine.ScopeType.INHERIT)
                        .description("Show this help message and exit.")
                        .build())
                .addOption(OptionSpec.builder("-V", "--version")
                        .type(boolean.class)
                        .versionHelp(true)
                        .scopeType(CommandLine.ScopeType.INHERIT)
                        .description("Print version information and exit.")
                        .build());
        spec.usageMessage()
                .description(
                        "Configurations and recovery plans for NATS JetStream clusters stretched over data centres.")
                .synopsisSubcommandLabel("COMMAND")
                .sortOptions(false)
                .footerHeading("%nExamples:%n")
                .footer(
                        "  stretchc validate topologies/stretch.yaml",
                        "  stretchc compile topologies/stretch.yaml --out out",
                        "",
                        "Exit codes: 0 done; 1 invalid input; 2 wrong usage; 3 differences or broken invariants; 4 refused;",
                        "5 stopped part-way; 6 out of reach; 70 a bug in stretchc.");
        return spec;
    }

    private static CommandSpec command(String name) {
        return switch (name) {
            case "init" -> new InitCommand().spec();
            case "import" -> new ImportCommand().spec();
            case "validate" -> new ValidateCommand().spec();
            case "explain" -> new ExplainCommand().spec();
            case "compile" -> new CompileCommand().spec();
            case "arbiter" -> new ArbiterCommand().spec();
            case "observe" -> new ObserveCommand().spec();
            case "backup" -> new BackupCommand().spec();
            case "restore-stream" -> new RestoreStreamCommand().spec();
            case "salvage" -> new SalvageCommand().spec();
            case "ok-to-stop" -> new OkToStopCommand().spec();
            case "ok-to-start" -> new OkToStartCommand().spec();
            case "simulate" -> new SimulateCommand().spec();
            case "diff" -> new DiffCommand().spec();
            case "drift" -> new DriftCommand().spec();
            case "graph" -> new GraphCommand().spec();
            case "status" -> new StatusCommand().spec();
            case "verify" -> new VerifyCommand().spec();
            case "plan" -> new PlanCommand().spec();
            case "show" -> new ShowCommand().spec();
            case "apply" -> new ApplyCommand().spec();
            case "lab" -> new LabCommand().spec();
            case "drill" -> new DrillCommand().spec();
            case COMPLETION -> completion().getCommandSpec();
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** Adds only the command that is called, or all of them for help or an unknown one: each takes time to set up. */
    private static void subcommands(CommandLine commands, String... args) {
        String called = args.length == 0 ? "" : args[0];
        boolean one = COMMANDS.contains(called) && !called.equals(COMPLETION);
        for (String command : one ? List.of(called) : COMMANDS) {
            commands.addSubcommand(command, command(command));
        }
        CommandLine plan = commands.getSubcommands().get("plan");
        if (plan != null) {
            scenarios(plan, !one || args.length < 2 ? "" : args[1]);
        }
    }

    private static void scenarios(CommandLine plan, String called) {
        List<String> all = PlanScenario.names();
        for (String name : all.contains(called) ? List.of(called) : all) {
            plan.addSubcommand(name, PlanScenario.spec(name));
        }
    }

    /** The library's own command with an example of its own, instead of those of the whole program. */
    private static CommandLine completion() {
        var completion = new CommandLine(new AutoComplete.GenerateCompletion());
        completion
                .getCommandSpec()
                .mixinStandardHelpOptions(false) // it inherits those of the program
                .usageMessage()
                .description("Print a completion script for bash and zsh.")
                .footerHeading("%nExample:%n")
                .footer("  source <(stretchc generate-completion)");
        return completion;
    }

    // The handlers of the command line are classes, since a class-data archive leaves out the library's old interfaces
    // once lambdas implement them.

    /** Runs the command, or shows help: but not that of the whole program for a command that does not exist. */
    private static final class Calling extends CommandLine.RunLast {
        @Override
        public int execute(ParseResult result) {
            ParseResult last = result;
            while (last.hasSubcommand()) {
                if (last != result && !last.matchedOptions().isEmpty()) { // the command would not see them
                    String option = last.matchedOptions().get(0).longestName();
                    last = last.subcommand();
                    throw new ParameterException(
                            last.commandSpec().commandLine(),
                            "Put `" + option + "` behind `" + last.commandSpec().name() + "`.");
                }
                last = last.subcommand();
            }
            CommandSpec command = last.commandSpec();
            var words = new ArrayList<>(last.unmatched());
            if (last.isUsageHelpRequested()) {
                last.matchedPositionals().forEach(p -> words.addAll(p.originalStringValues()));
            }
            if (!command.subcommands().isEmpty() && words.stream().anyMatch(word -> !word.startsWith("-"))) {
                throw new UnmatchedArgumentException(command.commandLine(), words);
            }
            return super.execute(result);
        }
    }

    private record Failing(Map<String, String> environment) implements CommandLine.IExecutionExceptionHandler {
        @Override
        public int handleExecutionException(Exception e, CommandLine command, ParseResult result) {
            return bug(e, command, environment);
        }
    }

    /** Runs the command; a stack overflow or a damaged jar are reported as bugs, never as a raw stack trace. */
    private static int execute(CommandLine commands, Map<String, String> environment, String... args) {
        try {
            return commands.execute(args);
        } catch (StackOverflowError | OutOfMemoryError | LinkageError e) {
            return bug(e, commands, environment);
        }
    }

    static Console console(CommandSpec spec) {
        return ((Main) spec.root().userObject()).console;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "A command is missing.");
    }

    private static int bug(Throwable e, CommandLine command, Map<String, String> environment) {
        PrintWriter err = command.getErr();
        if (e instanceof OutOfMemoryError || e.getCause() instanceof OutOfMemoryError) {
            err.println("stretchc: the memory of " + (Runtime.getRuntime().maxMemory() >> 20) + " MB is not enough for"
                    + " this input. Check that every file is what it should be; if so, set"
                    + " STRETCHC_JAVA_OPTS=-Xmx4g for 4 GB.");
            return ExitCode.INVALID.number();
        }
        err.println("stretchc: this is a bug in stretchc, not in your input: "
                + e.getClass().getSimpleName() + " in `" + command.getCommandName() + "`.");
        err.println("Please report it with the command line, the topology and the output with STRETCHC_DEBUG=1 set.");
        if (!environment.getOrDefault("STRETCHC_DEBUG", "").isEmpty()) {
            e.printStackTrace(err);
        }
        return ExitCode.BUG.number();
    }

    /** The version that the jar states. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Main.class.getPackage().getImplementationVersion();
            return new String[] {"stretchc " + (version == null ? "(unpackaged)" : version)};
        }
    }
}
