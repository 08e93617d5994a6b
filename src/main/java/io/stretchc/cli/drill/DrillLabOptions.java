package io.stretchc.cli.drill;

import io.stretchc.application.drill.DrillRequest;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.RootCommand;
import io.stretchc.cli.common.ViewFormat;
import io.stretchc.cli.lab.LabNetworkOptions;
import io.stretchc.drill.random.TenantWorkload;
import io.stretchc.drill.render.DrillText;
import io.stretchc.drill.render.DrillView;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.driver.process.LocalServerException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of all drill commands: the network of the lab, its applications, whether to keep it, and the output format. */
final class DrillLabOptions {

    @Mixin
    final LabNetworkOptions network = new LabNetworkOptions();

    @Option(
            names = "--no-applications",
            description = "Run without the applications that keep creating and deleting consumers and streams.")
    private boolean noApplications;

    @Option(names = "--keep", description = "Keep the lab running after the drill.")
    private boolean keep;

    @Option(names = "--format", paramLabel = "F", description = "Output format: text or json (default: text).")
    ViewFormat format = ViewFormat.text;

    /** Prints the results of several drills, and returns the exit code for them. */
    ExitCode printReports(Console console, List<DrillReport> reports) {
        format.print(console, () -> DrillView.json(reports), s -> DrillText.table(reports, s));
        return reports.stream().allMatch(r -> r.outcome().isSuccess()) ? ExitCode.OK : ExitCode.DIFFERENT;
    }

    DrillRequest toRequest(
            RootCommand root,
            @Nullable String newTopologyFile,
            @Nullable String lostSite,
            boolean killApply,
            int rate,
            TenantWorkload.Settings workload)
            throws LocalServerException {
        return new DrillRequest(
                newTopologyFile,
                lostSite,
                killApply,
                rate,
                !noApplications,
                workload,
                network.firstPort,
                network.usesNamespaces,
                network.distance(),
                keep,
                root.isVerbose());
    }

    /** Returns the request for random drills, which choose their own losses and faults. */
    DrillRequest toRandomRequest(RootCommand root) throws LocalServerException {
        return toRequest(root, null, null, /* killApply= */ false, 1, DrillTenantOptions.DEFAULTS);
    }
}
