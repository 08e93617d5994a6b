package io.stretchc.cli;

import io.stretchc.application.drill.DrillRun;
import io.stretchc.application.drill.DrillScenario;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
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

/** {@code stretchc drill matrix}: drills on one release after another. */
final class DrillMatrixCommand extends Command {
    final String help = says("""
            Run drills on several nats-server releases, by default one for each technique of restoring a quorum.

            Fetches releases that this machine does not have. Ends with 3 when a drill did not pass.

              stretchc drill matrix topologies/stretch.yaml
              stretchc drill matrix topologies/stretch.yaml --scenario recover,bridge --versions 2.10.27,2.15.1
            """);
    private final Value<String> file = argument("TOPOLOGY", "Topology file.");
    private final Value<List<ServerVersion>> versions = joined(
            "--versions V",
            """
            Releases, joined by commas (default: ${DEFAULT-VALUE}).""",
            ServerVersion.class,
            "2.9.10,2.10.27,2.11.17,2.12.8,2.12.15,2.14.5,2.15.1",
            new VersionOption());
    private final Value<List<DrillScenario>> scenarios = joined("--scenario S", """
            ${COMPLETION-CANDIDATES}; joined by commas (default: ${DEFAULT-VALUE}).""", DrillScenario.class, "recover");
    private final Value<Path> out = option("--out DIR", """
            Directory for the reports, with one for each drill (default: ${DEFAULT-VALUE}).""", Path.of("drills"));
    private final DrillOptions options = with(new DrillOptions());

    @Override
    ExitCode run(Console console) throws LocalServerException {
        options.check(scenarios.get(), versions.get());
        var reports = new ArrayList<DrillReport>();
        try {
            for (ServerVersion version : versions.get()) {
                for (DrillScenario s : scenarios.get()) {
                    reports.add(new DrillRun(console, DrillPlace.PROGRAM, options.request(), file.get(), version)
                            .run(s, out.get().resolve("drill-" + version + "-" + s)));
                }
            }
            Files.writeString(out.get().resolve("junit.xml"), DrillJunit.render(reports), StandardCharsets.UTF_8);
            Files.writeString(out.get().resolve("drills.json"), DrillView.json(reports), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw CommandExitException.unwritten(out.get(), e);
        }
        return options.place.show(console, reports);
    }
}
