package io.stretchc.cli;

import io.stretchc.application.drill.CommandLineProgram;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.DebugLogging;
import io.stretchc.cli.common.RootCommand;
import io.stretchc.cli.common.UsageException;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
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
        description =
                "Configuration management and disaster recovery for NATS JetStream clusters that span data centres.",
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc validate prod.yaml            # check the design",
            "  stretchc compile prod.yaml             # write the server configurations",
            "  stretchc plan prod.yaml -o plan.yaml   # preview the changes",
            "  stretchc apply plan.yaml               # apply them",
            "  stretchc status prod.yaml              # start here in an incident",
            "",
            "Exit codes:",
            "  0   Success",
            "  1   Invalid input",
            "  2   Invalid command line",
            "  3   Differences found, or a check failed",
            "  4   Refused: unsafe or not possible in the current state",
            "  5   Stopped before completion; run the command again to resume",
            "  6   Cannot reach or authenticate to the cluster or another resource",
            "  70  Internal error (a bug in stretchc)",
            "",
            "Run `stretchc COMMAND --help` for the options of a command."
        })
final class StretchcCommand extends AbstractCommand implements RootCommand {
    private Console console;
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
        List<Class<? extends AbstractCommand>> all = CommandCatalog.commandClasses();
        List<Class<? extends AbstractCommand>> named = all.stream()
                .filter(command -> command.getAnnotation(Command.class).name().equals(first))
                .toList();
        boolean needsAll = named.isEmpty() || named.contains(GenerateCompletionCommand.class);
        return needsAll ? all : named;
    }

    @Override
    public boolean isVerbose() {
        return verbose;
    }

    @Override
    public Console console() {
        return console;
    }

    @Override
    public void selectSite(SiteName site) {
        console = console.withSiteView(SiteView.ofServers(site));
    }

    @Override
    public String activityOf(CommandSpec command) {
        return CommandCatalog.activityOf(command);
    }

    @Override
    public CommandLineProgram program() {
        return Main.asProgram();
    }

    @Override
    protected ExitCode run(Console console) {
        throw new UsageException("no command given");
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
