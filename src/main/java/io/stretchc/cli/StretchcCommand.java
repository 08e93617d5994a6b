package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The top-level command. Subcommands inherit its options and its help settings, and are listed in this order. */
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
        },
        subcommands = {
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
            GenerateCompletionCommand.class
        })
final class StretchcCommand extends AbstractCommand {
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
