package io.stretchc.cli;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.language.topology.ServerVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc plan upgrade}: plans a rolling restart with another nats-server version. */
@Command(
        name = "upgrade",
        description = {
            "Plan how all servers are restarted with another release of nats-server, one at a time.",
            "No group loses its quorum, and the meta leader comes last. If two releases must not run"
                    + " side by side, the servers first get a release between them."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan upgrade --to 2.15.3 topologies/stretch.yaml -o plan.yaml")
final class PlanUpgradeCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Option(
            names = "--direct",
            description = "Upgrade without a release between. If one would be needed, the servers get a feature flag"
                    + " instead. Afterwards, `plan converge --restart` removes it.")
    private boolean direct;

    @Option(
            names = "--to",
            paramLabel = "V",
            required = true,
            converter = VersionConverter.class,
            description = "The release that all servers run afterwards.")
    private ServerVersion targetVersion;

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    ExitCode run(Console console) {
        PlanCreator making = options.planMaking(console, topology.file());
        return making.createPlan(making.upgradeGoal(targetVersion, direct));
    }
}
