package io.stretchc.cli;

import io.stretchc.application.drill.DrillRun;
import io.stretchc.application.drill.DrillScenario;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.drill.render.DrillText;
import io.stretchc.drill.render.DrillView;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc drill}: rehearses a failure or a change in a lab, and reports the outcome. */
@Command(
        name = "drill",
        description = {
            "Lose a site of a lab for real and recover it, with the commands that a person would type.",
            "Starts a lab of real servers and a load with a ledger, moves leaders into the site, kills"
                    + " it (SIGKILL), runs plan and apply, the way back, verify and audit. Writes report.html,"
                    + " junit.xml, drill.json and the files of the commands into a directory. Ends with 3 when an"
                    + " invariant or a promise is broken, with 5 when a command failed. The lab has its own name,"
                    + " and is removed at the end."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc drill topologies/stretch.yaml --scenario recover",
            "  stretchc drill topologies/stretch.yaml --scenario bridge --server-version 2.15.1",
            "  stretchc drill git:HEAD:topologies/stretch.yaml --to topologies/stretch.yaml",
            "  stretchc drill matrix topologies/stretch.yaml"
        },
        subcommands = {DrillMatrixCommand.class, DrillRandomCommand.class})
final class DrillCommand extends AbstractCommand {

    @Parameters(index = "0", arity = "0..1", paramLabel = "TOPOLOGY", description = "Topology file.")
    private @Nullable String topologyFile;

    @Option(
            names = "--scenario",
            paramLabel = "S",
            converter = EnumConverter.ForDrillScenario.class,
            description = "One of ${COMPLETION-CANDIDATES}.")
    private @Nullable DrillScenario scenario;

    @Option(
            names = "--server-version",
            paramLabel = "V",
            converter = VersionConverter.class,
            description = "nats-server release to run; fetched if this machine does not have it.")
    private @Nullable ServerVersion version;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Directory for the report (default: drill-VERSION-SCENARIO).")
    private @Nullable Path reportDirectory;

    @Mixin
    private final DrillOptions options = new DrillOptions();

    @Override
    ExitCode run(Console console) throws LocalServerException {
        // Neither is required in its annotation, since picocli would then demand it for the subcommands, too.
        if (topologyFile == null) {
            throw new UsageException("The topology file is missing.");
        }
        DrillScenario chosen = chooseScenario();
        options.checkUsage(List.of(chosen), version == null ? List.of() : List.of(version));
        DrillReport report = new DrillRun(console, Main.asProgram(), options.toRequest(), topologyFile, version)
                .run(chosen, reportDirectory);
        options.labOptions.format.print(console, () -> DrillView.json(report), s -> DrillText.of(report, s));
        return exitCodeOf(report);
    }

    /** Returns the scenario of {@code --scenario}; {@code --to} alone implies {@code converge}. */
    private DrillScenario chooseScenario() {
        if (scenario != null) {
            return scenario;
        }
        if (options.newTopologyFile != null) {
            return DrillScenario.converge;
        }
        throw new UsageException("--scenario is missing; --help lists the scenarios.");
    }

    private static ExitCode exitCodeOf(DrillReport report) {
        return switch (report.outcome()) {
            case PASSED, REFUSED_AS_EXPECTED -> ExitCode.OK;
            case GUARANTEE_VIOLATED -> ExitCode.DIFFERENT;
            case STOPPED -> ExitCode.STOPPED;
        };
    }
}
