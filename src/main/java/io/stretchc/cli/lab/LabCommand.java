package io.stretchc.cli.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.UsageException;
import picocli.CommandLine.Command;

/** {@code stretchc lab}: groups the commands that run topologies as local processes. */
@Command(
        name = "lab",
        description = "Run a topology as local nats-server processes, and inject faults.",
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc lab up topologies/stretch.yaml",
            "  stretchc lab kill us",
            "  stretchc status topologies/stretch.yaml",
            "  stretchc lab down"
        },
        subcommands = {
            LabUpCommand.class,
            LabStatusCommand.class,
            LabLogsCommand.class,
            LabEnvCommand.class,
            LabStopCommand.class,
            LabStartCommand.class,
            LabKillCommand.class,
            LabWipeCommand.class,
            LabFillCommand.class,
            LabPartitionCommand.class,
            LabHealCommand.class,
            LabRunCommand.class,
            LabLoadCommand.class,
            LabAuditCommand.class,
            LabDownCommand.class,
            LabFetchCommand.class
        })
public final class LabCommand extends AbstractCommand {

    @Override
    protected ExitCode run(Console console) {
        throw new UsageException("missing command");
    }
}
