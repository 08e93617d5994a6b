package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The top-level command. Subcommands inherit its options and its help settings. */
@Command(
        name = "stretchc",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = StretchcCommand.VersionProvider.class,
        sortOptions = false,
        synopsisSubcommandLabel = "COMMAND",
        description = "Configurations and recovery plans for NATS JetStream clusters stretched over data centres.",
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc validate topologies/stretch.yaml",
            "  stretchc compile topologies/stretch.yaml --out out",
            "",
            "Exit codes: 0 done; 1 invalid input; 2 wrong usage; 3 differences or broken invariants; 4 refused;",
            "5 stopped part-way; 6 out of reach; 70 a bug in stretchc."
        })
final class StretchcCommand extends AbstractCommand {
    private static final List<Class<? extends AbstractCommand>> SUBCOMMANDS = List.of(
            InitCommand.class,
            ImportCommand.class,
            ValidateCommand.class,
            ExplainCommand.class,
            CompileCommand.class,
            ArbiterCommand.class,
            ObserveCommand.class,
            BackupCommand.class,
            RestoreStreamCommand.class,
            SalvageCommand.class,
            OkToStopCommand.class,
            OkToStartCommand.class,
            SimulateCommand.class,
            DiffCommand.class,
            DriftCommand.class,
            GraphCommand.class,
            StatusCommand.class,
            VerifyCommand.class,
            PlanCommand.class,
            ShowCommand.class,
            ApplyCommand.class,
            LabCommand.class,
            DrillCommand.class,
            GenerateCompletionCommand.class);

    private final Console console;
    /** Is set by picocli before any command runs, wherever the option stands. */
    @Option(
            names = DebugLogging.OPTION,
            scope = ScopeType.INHERIT,
            description = "Log decisions, requests and driver commands to standard error.")
    private boolean verbose;

    StretchcCommand(Console console) {
        this.console = console;
    }

    /**
     * Returns the subcommands that picocli needs for a command line: the one that it names, or else all. Reading the
     * annotations of all commands takes longer than validating a topology.
     */
    static List<Class<? extends AbstractCommand>> subcommandsFor(List<String> args) {
        String first = args.isEmpty() ? "" : args.get(0);
        List<Class<? extends AbstractCommand>> named = SUBCOMMANDS.stream()
                .filter(command -> command.getAnnotation(Command.class).name().equals(first))
                .toList();
        boolean needsAll = named.isEmpty() || named.contains(GenerateCompletionCommand.class);
        return needsAll ? SUBCOMMANDS : named;
    }

    boolean isVerbose() {
        return verbose;
    }

    Console console() {
        return console;
    }

    @Override
    ExitCode run(Console console) {
        throw new UsageException("A command is missing.");
    }

    /** Reads the version from the manifest of the jar. */
    static final class VersionProvider implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = StretchcCommand.class.getPackage().getImplementationVersion();
            return new String[] {"stretchc " + Objects.requireNonNullElse(version, "(unpackaged)")};
        }
    }
}
