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
import picocli.CommandLine.Model.CommandSpec;

/** {@code stretchc drill}: the loss and recovery of a site, rehearsed on this machine. */
final class DrillCommand extends Command {
    final String help = says("""
            Lose a site of a lab for real and recover it, with the commands that a person would type.

            Starts a lab of real servers and a load with a ledger, moves leaders into the site, kills it
            (SIGKILL), runs plan and apply, the way back, verify and audit. Writes report.html, junit.xml,
            drill.json and the files of the commands into a directory. Ends with 3 when an invariant or a
            promise is broken, with 5 when a command failed. The lab has its own name, and is removed at the
            end.

              stretchc drill topologies/stretch.yaml --scenario recover
              stretchc drill topologies/stretch.yaml --scenario bridge --server-version 2.15.1
              stretchc drill git:HEAD:topologies/stretch.yaml --to topologies/stretch.yaml
              stretchc drill matrix topologies/stretch.yaml
            """);
    private final Value<@Nullable String> file = optional("TOPOLOGY", "Topology file.");
    private final Value<@Nullable DrillScenario> scenario =
            choice("--scenario S", "One of ${COMPLETION-CANDIDATES}.", DrillScenario.class);
    private final Value<@Nullable ServerVersion> version = parsed("--server-version V", """
            nats-server release to run; fetched if this machine does not have it.""", new VersionOption());
    private final Value<@Nullable Path> out =
            path("--out DIR", "Directory for the report (default: drill-VERSION-SCENARIO).");
    private final DrillOptions options = with(new DrillOptions());

    @Override
    ExitCode run(Console console) throws LocalServerException {
        // not marked as required, since `drill matrix` would need them too
        boolean changes = scenario.get() == null && options.to.get() != null;
        DrillScenario asked = changes ? DrillScenario.converge : scenario.get();
        if (file.get() == null || asked == null) {
            throw misuse(
                    file.get() == null
                            ? "The topology file is missing."
                            : "--scenario is missing; --help lists the scenarios.");
        }
        options.check(List.of(asked), version.get() == null ? List.of() : List.of(version.get()));
        DrillReport report = new DrillRun(console, DrillPlace.PROGRAM, options.request(), file.get(), version.get())
                .run(asked, out.get());
        options.place.format.get().print(console, () -> DrillView.json(report), s -> DrillText.of(report, s));
        return exit(report);
    }

    private static ExitCode exit(DrillReport report) {
        return switch (report.outcome()) {
            case PASSED, REFUSED_AS_IT_MUST -> ExitCode.OK;
            case BROKEN -> ExitCode.DIFFERENT;
            case STOPPED -> ExitCode.STOPPED;
        };
    }

    @Override
    CommandSpec spec() {
        return super.spec()
                .addSubcommand("matrix", new DrillMatrixCommand().spec())
                .addSubcommand("random", new DrillRandomCommand().spec());
    }
}
