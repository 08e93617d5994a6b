package io.stretchc.cli;

import io.stretchc.application.drill.DrillRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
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

/** {@code stretchc drill random}: runs drills whose losses, changes and faults are derived from a seed. */
@Command(
        name = "random",
        description = {
            "Lose servers or change the cluster, at random and while more goes wrong, and recover.",
            "The seed decides the streams, the loss or the changes, and the faults, so that the same"
                    + " seed is the same night again, on any release. The drill types what `plan`, `apply` and"
                    + " `status` suggest until the cluster is whole and as declared, and then reads every replica."
                    + " Ends with 3 when a night lost a message that a survivor held, found no way out, or met a"
                    + " bug."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc drill random topologies/stretch.yaml --nights 10",
            "  stretchc drill random topologies/stretch.yaml --seed 7 --server-version 2.12.15"
        })
final class DrillRandomCommand extends AbstractCommand {

    @Parameters(index = "0", paramLabel = "TOPOLOGY", description = "Topology file.")
    private String topologyFile;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description =
                    "Seed of the first night; each further night has the next number (default: ${DEFAULT-VALUE}).")
    private long firstSeed = 1L;

    @Option(names = "--nights", paramLabel = "N", description = "Number of nights (default: ${DEFAULT-VALUE}).")
    private int drillCount = 1;

    @Option(
            names = "--server-version",
            paramLabel = "V",
            converter = VersionConverter.class,
            description = "nats-server release to run; fetched if this machine does not have it.")
    private @Nullable ServerVersion version;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Directory for the reports, with one for each night (default: ${DEFAULT-VALUE}).")
    private Path reportDirectory = Path.of("nights");

    @Mixin
    private final DrillLabOptions labOptions = new DrillLabOptions();

    @Override
    ExitCode run(Console console) throws LocalServerException {
        OptionChecks.requireInRange("--nights", drillCount, 1, 10_000);
        List<DrillReport> reports = new DrillRun(
                        console, Main.asProgram(), labOptions.toRandomRequest(), topologyFile, version)
                .runRandom(firstSeed, drillCount, reportDirectory);
        return labOptions.printReports(console, reports);
    }
}
