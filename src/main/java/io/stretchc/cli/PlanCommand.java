package io.stretchc.cli;

import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.plan.RecommendationPresenter;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.language.diag.NameSuggester;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code stretchc plan}: creates the plan that the state of the cluster calls for. Its subcommands create the plan of a
 * scenario that the operator chooses.
 */
@Command(
        name = "plan",
        description = {
            "Make the plan that leads from a live cluster, or a snapshot of one, to what the topology" + " declares.",
            "It asks only what no look can show: whether servers that do not answer are gone for good."
                    + " Changes nothing: the plan is a file that `show` displays, people approve and `apply`"
                    + " carries out."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc plan topologies/stretch.yaml -o plan.yaml",
            "  stretchc plan --lost us topologies/stretch.yaml -o plan.yaml",
            "  stretchc plan --stop us topologies/stretch.yaml -o plan.yaml"
        },
        customSynopsis = {"stretchc plan [OPTION...] [TOPOLOGY]", "       stretchc plan SCENARIO [OPTION...] TOPOLOGY"},
        subcommands = {
            PlanRecoverCommand.class,
            PlanBridgeCommand.class,
            PlanRestoreCommand.class,
            PlanReturnCommand.class,
            PlanReadmitCommand.class,
            PlanPurgeCommand.class,
            PlanFallbackCommand.class,
            PlanReplaceCommand.class,
            PlanHomeCommand.class,
            PlanRefillCommand.class,
            PlanConvergeCommand.class,
            PlanFailbackCommand.class,
            PlanUpgradeCommand.class,
            PlanEvacuateCommand.class
        })
final class PlanCommand extends AbstractCommand {
    // The descriptions of options that some of the scenarios have, too.
    static final String TARGET_HELP = "Change only this server, site or stream (ACCOUNT/STREAM), and streams that must"
            + " leave a changed server. May be repeated.";
    static final String FROM_HELP = "The topology that the servers run now: a file, or git:REV:path. Or their own"
            + " configurations: a file or a directory. With it, fewer servers restart, and `lifecycle` can stop those"
            + " that leave.";
    static final String BACKUPS_HELP =
            "Directory of backups; a stream with no copy left is restored from its newest complete backup.";
    static final String TECHNIQUE_HELP =
            "arbiter, new-servers, stand-ins or rescue, instead of the best technique for the version.";

    @Spec
    private CommandSpec spec;

    @Option(names = "--target", paramLabel = "X", description = TARGET_HELP)
    private List<String> targets = List.of();

    @Option(names = "--from", paramLabel = "OLD", description = FROM_HELP)
    private @Nullable String oldTopology;

    @Option(names = "--backups", paramLabel = "DIR", description = BACKUPS_HELP)
    private @Nullable String backupsDirectory;

    @Option(
            names = "--technique",
            paramLabel = "T",
            converter = EnumConverter.ForTechnique.class,
            description = TECHNIQUE_HELP)
    private @Nullable Technique technique;

    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "TOPOLOGY",
            hideParamSyntax = true,
            description = "Topology file (default: $STRETCHC_TOPOLOGY, or that of the lab that runs).")
    private List<String> arguments = List.of();

    @Option(
            names = "--lost",
            paramLabel = "X[,X...]",
            hideParamSyntax = true,
            description = "Sites and servers that are gone for good: go on without them.")
    private List<String> lost = List.of();

    @Option(
            names = "--away",
            paramLabel = "X[,X...]",
            hideParamSyntax = true,
            description = "Sites and servers that will come back with their disks: wait for them.")
    private List<String> unavailable = List.of();

    @Option(
            names = "--stop",
            paramLabel = "X[,X...]",
            hideParamSyntax = true,
            description = "Sites and servers that are to be stopped for a while: relieve them first.")
    private List<String> toStop = List.of();

    @Option(
            names = "--release",
            paramLabel = "V",
            converter = VersionConverter.class,
            description = "Upgrade all servers to this release of nats-server, one at a time.")
    private @Nullable ServerVersion upgradeVersion;

    @Override
    ExitCode run(Console console) throws CredentialsException {
        checkUsage();
        String topologyArgument = arguments.isEmpty() ? null : arguments.get(0);
        PlanCreator making =
                options.planMaking(console, options.connectionOptions.chooseTopologyFile(console, topologyArgument));
        if (!toStop.isEmpty()) {
            return making.createPlan(PlanCreator.drainGoal(toStop));
        }
        if (upgradeVersion != null) {
            return making.createPlan(making.upgradeGoal(upgradeVersion, /* direct= */ false));
        }
        var change = new ConfigChangeGoal(console, oldTopology, targets, /* restarts= */ false);
        if (!targets.isEmpty()) {
            return making.createPlan(change);
        }
        return making.createRecommendedPlan(
                change, new RecommendationPresenter.Answers(lost, unavailable), technique, backupsDirectory);
    }

    private void checkUsage() {
        if (arguments.size() > 1) {
            String scenario = arguments.get(0);
            throw new UsageException("There is no scenario " + Messages.quote(scenario) + "."
                    + NameSuggester.didYouMean(scenario, spec.subcommands().keySet()));
        }
        long listsGiven = Stream.of(lost, unavailable, toStop, targets)
                .filter(values -> !values.isEmpty())
                .count();
        if (listsGiven > 1 || (listsGiven == 1 && upgradeVersion != null)) {
            throw new UsageException(
                    "Give one of --lost, --away, --stop, --release and --target; a plan does one of them.");
        }
    }
}
