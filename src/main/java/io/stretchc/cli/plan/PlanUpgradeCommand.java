package io.stretchc.cli.plan;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.VersionConverter;
import io.stretchc.language.topology.ServerVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc plan upgrade}: plans a rolling restart with another nats-server version. */
@Command(
        name = "upgrade",
        hidden = true,
        description = {
            "Plan a rolling upgrade to another nats-server version.",
            "Restarts one server at a time, the meta leader last, so that every Raft group keeps its quorum. If the"
                    + " two versions cannot run together, the plan goes through an intermediate version.",
            "`stretchc plan --upgrade-to` creates the same plan."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc plan upgrade --to 2.15.3 topologies/stretch.yaml -o plan.yaml")
final class PlanUpgradeCommand extends AbstractCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Option(names = "--direct", description = "Upgrade directly: " + PlanCommand.DIRECT_HELP)
    private boolean direct;

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            required = true,
            converter = VersionConverter.class,
            description = "nats-server version to upgrade to.")
    private ServerVersion targetVersion;

    @Mixin
    private final TopologyArgument topology = new TopologyArgument();

    @Override
    protected ExitCode run(Console console) {
        PlanCreator creator = options.newPlanCreator(console, topology.file());
        return creator.createPlan(creator.upgradeGoal(targetVersion, direct));
    }
}
