package io.stretchc.cli;

import io.stretchc.cli.backup.BackupCommand;
import io.stretchc.cli.backup.RestoreStreamCommand;
import io.stretchc.cli.backup.SalvageCommand;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.drill.DrillCommand;
import io.stretchc.cli.lab.LabCommand;
import io.stretchc.cli.plan.ApplyCommand;
import io.stretchc.cli.plan.CheckpointCommand;
import io.stretchc.cli.plan.PlanCommand;
import io.stretchc.cli.plan.ReplayCommand;
import io.stretchc.cli.plan.ShowCommand;
import io.stretchc.cli.status.DriftCommand;
import io.stretchc.cli.status.ObserveCommand;
import io.stretchc.cli.status.OkToStartCommand;
import io.stretchc.cli.status.OkToStopCommand;
import io.stretchc.cli.status.StatusCommand;
import io.stretchc.cli.status.VerifyCommand;
import io.stretchc.cli.topology.ArbiterCommand;
import io.stretchc.cli.topology.CompileCommand;
import io.stretchc.cli.topology.DiffCommand;
import io.stretchc.cli.topology.ExplainCommand;
import io.stretchc.cli.topology.GraphCommand;
import io.stretchc.cli.topology.ImportCommand;
import io.stretchc.cli.topology.InitCommand;
import io.stretchc.cli.topology.SimulateCommand;
import io.stretchc.cli.topology.ValidateCommand;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** The top-level commands, grouped by task, in the order of {@code stretchc --help}. */
final class CommandCatalog {
    private static final String DEFAULT_ACTIVITY = "Running";

    /** The commands for one task. */
    record Group(String title, List<Entry> entries) {}

    /**
     * A command.
     *
     * @param summary its description in the overview, which fits on one line of 80 columns
     * @param activity what the wait indicator shows until the command reports something more specific
     */
    record Entry(Class<? extends AbstractCommand> type, String summary, String activity) {
        String name() {
            return type.getAnnotation(Command.class).name();
        }
    }

    static final List<Group> GROUPS = List.of(
            group(
                    "Design",
                    new Entry(InitCommand.class, "Create a topology file to start from", "Writing"),
                    new Entry(ImportCommand.class, "Create a topology from an existing cluster", "Importing"),
                    new Entry(ValidateCommand.class, "Check a topology for errors and risks", "Validating"),
                    new Entry(SimulateCommand.class, "Show which server and site failures are tolerated", "Simulating"),
                    new Entry(GraphCommand.class, "Draw a topology as a Mermaid or SVG diagram", "Drawing"),
                    new Entry(ExplainCommand.class, "Explain a finding code or a topology key", DEFAULT_ACTIVITY)),
            group(
                    "Deploy and change",
                    new Entry(CompileCommand.class, "Generate the nats-server configurations", "Compiling"),
                    new Entry(DiffCommand.class, "Show the effects of a topology change", "Comparing"),
                    new Entry(PlanCommand.class, "Plan a change, upgrade, drain, failover or failback", "Planning"),
                    new Entry(ShowCommand.class, "Display a saved plan", "Reading the plan"),
                    new Entry(ApplyCommand.class, "Apply a plan, or resume an interrupted apply", "Applying"),
                    new Entry(OkToStopCommand.class, "Check that servers can stop without loss of quorum", "Checking"),
                    new Entry(OkToStartCommand.class, "Check that a stopped server can safely start", "Checking")),
            group(
                    "Monitor",
                    new Entry(StatusCommand.class, "Show the health of the cluster and the next step", "Checking"),
                    new Entry(VerifyCommand.class, "Run all health checks, with PASS or FAIL for each", "Verifying"),
                    new Entry(DriftCommand.class, "Compare the live cluster with its topology", "Comparing"),
                    new Entry(ObserveCommand.class, "Save a snapshot of the cluster's state", "Querying the cluster")),
            group(
                    "Recover (to fail over, use status, plan --lost and apply)",
                    new Entry(CheckpointCommand.class, "Copy positions and deletions to a mirrored standby", "Saving"),
                    new Entry(ReplayCommand.class, "Replay the messages that a failback has saved", "Replaying"),
                    new Entry(BackupCommand.class, "Back up streams and their consumers", "Backing up"),
                    new Entry(RestoreStreamCommand.class, "Restore streams from backups", "Verifying the backups"),
                    new Entry(SalvageCommand.class, "Extract a stream from the store of a lost server", "Salvaging"),
                    new Entry(
                            ArbiterCommand.class,
                            "Generate arbiter or stand-in configurations for a site",
                            "Compiling")),
            group(
                    "Test",
                    new Entry(LabCommand.class, "Run a topology on this machine and inject failures", DEFAULT_ACTIVITY),
                    new Entry(
                            DrillCommand.class,
                            "Rehearse a recovery in a lab, and measure RTO and RPO",
                            "Running the drill")),
            group(
                    "Other",
                    new Entry(
                            GenerateCompletionCommand.class,
                            "Print a completion script for bash and zsh",
                            DEFAULT_ACTIVITY)));

    private CommandCatalog() {}

    static List<Class<? extends AbstractCommand>> commandClasses() {
        return entries().<Class<? extends AbstractCommand>>map(Entry::type).toList();
    }

    /** Returns the activity of a command; for a nested command, that of its top-level command. */
    static String activityOf(CommandSpec command) {
        CommandSpec parent = command.parent();
        if (parent != null && parent.parent() != null) {
            return activityOf(parent);
        }
        return entries()
                .filter(entry -> entry.type().isInstance(command.userObject()))
                .map(Entry::activity)
                .findFirst()
                .orElse(DEFAULT_ACTIVITY);
    }

    private static Stream<Entry> entries() {
        return GROUPS.stream().flatMap(group -> group.entries().stream());
    }

    private static Group group(String title, Entry... entries) {
        return new Group(title, List.of(entries));
    }
}
