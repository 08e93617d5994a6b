package io.stretchc.cli.drill;

import io.stretchc.application.drill.DrillRun;
import io.stretchc.application.drill.DrillScenario;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.EnumConverter;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cli.common.VersionConverter;
import io.stretchc.drill.render.DrillText;
import io.stretchc.drill.render.DrillView;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc drill}: rehearses a failure or a change in a lab, and reports the outcome. */
@Command(
        name = "drill",
        description = {
            "Test a failover or a change on local servers, and measure RTO and RPO.",
            "Starts a temporary lab of real nats-server processes, publishes messages, and runs the"
                    + " scenario with `plan` and `apply`. For example, `recover` kills a site (SIGKILL), fails"
                    + " over, and fails back. The drill then verifies the cluster, audits every acknowledged"
                    + " message, and removes the lab.",
            "Mirrored clusters need no --scenario: the drill measures a switchover, a failover and a failback.",
            "Writes report.html, junit.xml, drill.json, and the plans and logs to a directory. Add"
                    + " --verbose to see each command. Exits with code 3 if a guarantee was violated, and with code"
                    + " 5 if a command failed or timed out."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc drill topologies/stretch.yaml --scenario recover",
            "  stretchc drill topologies/stretch.yaml --scenario bridge --server-version 2.15.1",
            "  stretchc drill topologies/stretch.yaml --scenario tenants --tenants 10 --streams 500",
            "  stretchc drill git:HEAD:topologies/stretch.yaml --to topologies/stretch.yaml",
            "  stretchc drill topologies/mirrored.yaml",
            "  stretchc drill matrix topologies/stretch.yaml"
        },
        subcommands = {DrillMatrixCommand.class, DrillRandomCommand.class})
public final class DrillCommand extends AbstractCommand {

    @Parameters(index = "0", arity = "0..1", paramLabel = "TOPOLOGY", description = "Topology file.")
    private @Nullable String topologyFile;

    @Option(
            names = "--scenario",
            paramLabel = "S",
            converter = EnumConverter.ForDrillScenario.class,
            description = "Scenario to test: ${COMPLETION-CANDIDATES}.")
    private @Nullable DrillScenario scenario;

    @Option(
            names = "--server-version",
            paramLabel = "V",
            converter = VersionConverter.class,
            description = "nats-server version to run (default: the topology's). Downloaded if missing.")
    private @Nullable ServerVersion version;

    @Option(names = "--out", paramLabel = "DIR", description = "Output directory (default: drill-VERSION-SCENARIO).")
    private @Nullable Path reportDirectory;

    @Mixin
    private final DrillOptions options = new DrillOptions();

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        // Neither is required in its annotation, since picocli would then demand it for the subcommands, too.
        if (topologyFile == null) {
            throw new UsageException("missing argument TOPOLOGY");
        }
        DrillScenario chosen;
        if (DrillOptions.isMirrored(console, topologyFile)) {
            chosen = Objects.requireNonNullElse(scenario, DrillScenario.mirrored);
            options.checkMirroredUsage(List.of(chosen));
        } else {
            chosen = chooseScenario();
        }
        options.checkUsage(List.of(chosen), version == null ? List.of() : List.of(version));
        DrillReport report = new DrillRun(console, root().program(), options.toRequest(root()), topologyFile, version)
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
        throw new UsageException("missing option --scenario, such as `--scenario recover`");
    }

    private static ExitCode exitCodeOf(DrillReport report) {
        return switch (report.outcome()) {
            case PASSED, REFUSED_AS_EXPECTED -> ExitCode.OK;
            case GUARANTEE_VIOLATED -> ExitCode.DIFFERENT;
            case STOPPED -> ExitCode.STOPPED;
        };
    }
}
