package io.stretchc.cli.drill;

import io.stretchc.application.drill.DrillRun;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.cli.common.VersionConverter;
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
            "Run randomized drills with injected faults.",
            "The seed determines the streams, the outage or changes, and the faults, so a seed repeats"
                    + " the same scenario on any version. The drill runs the commands that `plan`, `apply` and"
                    + " `status` suggest until the cluster is healthy and matches the topology. It then audits"
                    + " every replica.",
            "Exits with code 3 if any drill fails: it lost a message that a surviving replica had, the"
                    + " cluster did not recover, or stretchc hit a bug."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc drill random topologies/stretch.yaml --count 10",
            "  stretchc drill random topologies/stretch.yaml --seed 7 --server-version 2.12.15"
        })
final class DrillRandomCommand extends AbstractCommand {

    @Parameters(index = "0", paramLabel = "TOPOLOGY", description = "Topology file.")
    private String topologyFile;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Seed of the first drill; later drills count up from it (default: ${DEFAULT-VALUE}).")
    private long firstSeed = 1L;

    @Option(names = "--count", paramLabel = "N", description = "Number of drills (default: ${DEFAULT-VALUE}).")
    private int drillCount = 1;

    @Option(
            names = "--server-version",
            paramLabel = "V",
            converter = VersionConverter.class,
            description = "nats-server version to run (default: the topology's). Downloaded if missing.")
    private @Nullable ServerVersion version;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Output directory, with a subdirectory for each drill (default: ${DEFAULT-VALUE}).")
    private Path reportDirectory = Path.of("nights");

    @Mixin
    private final DrillLabOptions labOptions = new DrillLabOptions();

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        OptionChecks.requireInRange("--count", drillCount, 1, 10_000);
        List<DrillReport> reports = new DrillRun(
                        console, root().program(), labOptions.toRandomRequest(root()), topologyFile, version)
                .runRandom(firstSeed, drillCount, reportDirectory);
        return labOptions.printReports(console, reports);
    }
}
