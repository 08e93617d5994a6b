package io.stretchc.cli;

import io.stretchc.application.drill.CommandLineProgram;
import io.stretchc.application.drill.DrillRequest;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.drill.render.DrillText;
import io.stretchc.drill.render.DrillView;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.driver.process.LocalServerException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options of every drill: where its lab runs, and how the result is shown. */
final class DrillPlace extends Options {
    /** This program, which drills run as a person does. */
    static final CommandLineProgram PROGRAM = new CommandLineProgram(Main.class, Main::run);

    final LabNetworkOptions network = with(new LabNetworkOptions());
    private final Value<Boolean> keep = flag("--keep", "Leave the lab running.");
    final Value<ViewFormat> format = option("--format F", "text or json (default: text).", ViewFormat.text);

    /** Shows the results of several drills. */
    ExitCode show(Console console, List<DrillReport> reports) {
        format.get().print(console, () -> DrillView.json(reports), s -> DrillText.table(reports, s));
        return reports.stream().allMatch(r -> r.outcome().good()) ? ExitCode.OK : ExitCode.DIFFERENT;
    }

    /** The options as a request. */
    DrillRequest request(@Nullable String to, @Nullable String lost, boolean killApply, int rate)
            throws LocalServerException {
        return new DrillRequest(
                to, lost, killApply, rate, network.ports.get(), network.own.get(), network.distance(), keep.get());
    }
}
