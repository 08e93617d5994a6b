package io.stretchc.cli.drill;

import io.stretchc.application.drill.DrillRun;
import io.stretchc.application.drill.DrillScenario;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cli.common.VersionConverter;
import io.stretchc.drill.render.DrillJunit;
import io.stretchc.drill.render.DrillView;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.ServerVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc drill matrix}: runs each scenario on each of several nats-server versions. */
@Command(
        name = "matrix",
        description = {
            "Run drills on several nats-server versions.",
            "The default versions cover every technique for restoring the quorum. Missing versions are"
                    + " downloaded. Exits with code 3 if any drill fails."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc drill matrix topologies/stretch.yaml",
            "  stretchc drill matrix topologies/stretch.yaml --scenario recover,bridge --versions 2.10.27,2.15.1"
        })
final class DrillMatrixCommand extends AbstractCommand {

    @Parameters(index = "0", paramLabel = "TOPOLOGY", description = "Topology file.")
    private String topologyFile;

    @Option(
            names = "--versions",
            paramLabel = "V",
            split = ",",
            converter = VersionConverter.class,
            defaultValue = "2.9.10,2.10.27,2.11.17,2.12.8,2.12.15,2.14.5,2.15.1",
            description = "Comma-separated versions (default: ${DEFAULT-VALUE}).")
    private List<ServerVersion> versions;

    @Option(
            names = "--scenario",
            paramLabel = "S",
            split = ",",
            defaultValue = "recover",
            description = "Comma-separated scenarios (default: ${DEFAULT-VALUE}): ${COMPLETION-CANDIDATES}.")
    private List<DrillScenario> scenarios;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Output directory, with a subdirectory for each drill (default: ${DEFAULT-VALUE}).")
    private Path reportDirectory = Path.of("drills");

    @Mixin
    private final DrillOptions options = new DrillOptions();

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        if (DrillOptions.isMirrored(console, topologyFile)) {
            adaptToMirroredClusters();
        }
        options.checkUsage(scenarios, versions);
        var reports = new ArrayList<DrillReport>();
        try {
            for (ServerVersion version : versions) {
                for (DrillScenario scenario : scenarios) {
                    reports.add(
                            new DrillRun(console, root().program(), options.toRequest(root()), topologyFile, version)
                                    .run(scenario, reportDirectory.resolve("drill-" + version + "-" + scenario)));
                }
            }
            Files.writeString(reportDirectory.resolve("junit.xml"), DrillJunit.render(reports), StandardCharsets.UTF_8);
            Files.writeString(reportDirectory.resolve("drills.json"), DrillView.json(reports), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw CommandExitException.cannotWrite(reportDirectory, e);
        }
        return options.labOptions.printReports(console, reports);
    }

    private void adaptToMirroredClusters() {
        if (!isGiven("--scenario")) {
            scenarios = List.of(DrillScenario.mirrored);
        }
        options.checkMirroredUsage(scenarios);
        if (!isGiven("--versions")) {
            throw new UsageException("""
                    most of the default versions are too old for mirrored clusters

                    Pass the versions to test, as in `--versions 2.14.11,2.15.4`.""");
        }
    }
}
