package io.stretchc.cli.plan;

import io.stretchc.application.mirroring.MirroredPlanCreator;
import io.stretchc.application.mirroring.SiteGoal;
import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.plan.RecommendationPresenter;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.change.baseline.ChangePlanner.Restarts;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.CompareOption;
import io.stretchc.cli.common.EnumConverter;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cli.common.VersionConverter;
import io.stretchc.language.diag.NameSuggester;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
            "Create a plan that brings the cluster to the state that the topology declares.",
            CompareOption.CHANGES_HELP
                    + " Review the plan, then run `apply`. If servers are unreachable, say whether they are"
                    + " permanently lost (--lost) or will return (--unavailable)."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc plan prod.yaml -o plan.yaml                       # deploy changes",
            "  stretchc plan prod.yaml --lost us -o plan.yaml             # fail over",
            "  stretchc plan prod.yaml --drain us_1 -o plan.yaml          # maintenance",
            "  stretchc plan prod.yaml --upgrade-to 2.15.3 -o plan.yaml   # rolling upgrade"
        },
        customSynopsis = "stretchc plan [OPTION...] [TOPOLOGY]",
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
public final class PlanCommand extends AbstractCommand {
    // The descriptions of options that some of the scenarios have, too.
    static final String TARGET_HELP = "Limit the plan to this server, site or stream (ACCOUNT/STREAM), and to streams"
            + " that must move off a changed server. Repeatable.";
    static final String FROM_HELP = "What the servers run now: a topology file, git:REV:path, or a file or directory"
            + " of server configurations. Avoids needless restarts, and lets `lifecycle` stop removed servers.";
    static final String BACKUPS_HELP =
            "Backup directory. A stream with no surviving replica is restored from its newest complete backup.";
    static final String RESTART_HELP =
            "Force a rolling restart of all servers, or those of --target, even if nothing changed.";
    static final String DIRECT_HELP = "set a feature flag instead of going through an intermediate version. Remove the"
            + " flag afterwards with `stretchc plan --restart`.";
    static final String TECHNIQUE_HELP = "How to restore the meta quorum: arbiter, new-servers, stand-ins or rescue"
            + " (default: the best one for the server version).";

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..*",
            paramLabel = "TOPOLOGY",
            hideParamSyntax = true,
            description = "Topology file (default: $STRETCHC_TOPOLOGY, or that of the running lab).")
    private List<String> arguments = List.of();

    @Option(
            names = "--lost",
            paramLabel = "NAMES",
            description =
                    "Declare these sites or servers permanently lost, and fail over. Once that is complete, plan the other"
                            + " changes without them. Separate names with commas.")
    private List<String> lost = List.of();

    @Option(
            names = "--unavailable",
            paramLabel = "NAMES",
            description = "These sites or servers are down, and will return with their data: plan a temporary"
                    + " failover, or their rejoin.")
    private List<String> unavailable = List.of();

    @Option(
            names = "--drain",
            paramLabel = "NAMES",
            description = "Drain these sites or servers, so that they can be stopped for maintenance.")
    private List<String> toDrain = List.of();

    @Option(
            names = "--upgrade-to",
            paramLabel = "VERSION",
            converter = VersionConverter.class,
            description = "Plan a rolling upgrade or rollback to this nats-server version.")
    private @Nullable ServerVersion upgradeVersion;

    @Option(names = "--target", paramLabel = "NAME", description = TARGET_HELP)
    private List<String> targets = List.of();

    @Option(names = "--from", paramLabel = "OLD", description = FROM_HELP)
    private @Nullable String oldTopology;

    @Option(names = "--backups", paramLabel = "DIR", description = BACKUPS_HELP)
    private @Nullable String backupsDirectory;

    @Option(
            names = "--technique",
            paramLabel = "NAME",
            converter = EnumConverter.ForTechnique.class,
            description = TECHNIQUE_HELP)
    private @Nullable Technique technique;

    @Option(names = "--restart", description = RESTART_HELP)
    private boolean restart;

    @Option(
            names = "--reboot",
            description = "Reboot all hosts, or those of --target, one at a time. Needs the SSH driver.")
    private boolean reboot;

    @Option(names = "--direct", description = "With --upgrade-to: " + DIRECT_HELP)
    private boolean direct;

    @Mixin
    private final PlanOverrides overrides = new PlanOverrides();

    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Override
    protected ExitCode run(Console console) throws CredentialsException {
        List<PlanCreator.Goal> overridingGoals = overrides.goals(console, oldTopology);
        checkUsage(overridingGoals.size());
        String topologyArgument = arguments.isEmpty() ? null : arguments.get(0);
        String file = options.connectionOptions.chooseTopologyFile(console, topologyArgument);
        Optional<MirroredFile> mirrored = TopologyLoader.findMirrored(console, file);
        if (mirrored.isPresent() && overridingGoals.isEmpty()) {
            return planMirrored(console, mirrored.get());
        }
        PlanCreator creator = options.newPlanCreator(console, file);
        if (!overridingGoals.isEmpty()) {
            return creator.createPlan(overridingGoals.get(0));
        }
        if (!toDrain.isEmpty()) {
            return creator.createPlan(PlanCreator.drainGoal(toDrain));
        }
        if (upgradeVersion != null) {
            return creator.createPlan(creator.upgradeGoal(upgradeVersion, direct));
        }
        var change = new ConfigChangeGoal(console, oldTopology, targets, chooseRestarts());
        if (lost.isEmpty() && (restart || reboot || !targets.isEmpty())) {
            return creator.createPlan(change);
        }
        return creator.createRecommendedPlan(
                change, new RecommendationPresenter.Answers(lost, unavailable), technique, backupsDirectory);
    }

    private ExitCode planMirrored(Console console, MirroredFile file) {
        List<SiteName> sites = file.topology().sites();
        Optional<SiteName> lostSite =
                sites.stream().filter(site -> lost.equals(List.of(site.text()))).findFirst();
        boolean isForOneCluster = (!lost.isEmpty() && lostSite.isEmpty())
                || Stream.of(unavailable, toDrain, targets, options.compare.streams())
                        .anyMatch(names -> !names.isEmpty())
                || Stream.of(technique, backupsDirectory, options.snapshotFile, options.earlierSnapshotFile)
                        .anyMatch(Objects::nonNull);
        if (isForOneCluster) {
            throw new UsageException(Messages.format("""
                    these options work on one cluster, but the topology has two

                    To fail over, pass `--lost` with one of %s. For servers of one site, add `--in-site SITE`.""", sites));
        }
        var creator = new MirroredPlanCreator(console, options.toRequest(file.name()), file);
        ServerVersion version = upgradeVersion;
        if (version != null) {
            return creator.createSitePlans((siteConsole, siteCreator) -> siteCreator.upgradeGoal(version, direct));
        }
        SiteGoal change = (siteConsole, siteCreator) -> {
            var goal = new ConfigChangeGoal(siteConsole, oldTopology, List.of(), chooseRestarts());
            return restart || reboot ? goal : siteCreator.recommendedGoal(goal);
        };
        if (lostSite.isPresent()) {
            return creator.createPlanWithout(lostSite.get(), change);
        }
        return restart || reboot ? creator.createSitePlans(change) : creator.createNextPlan(change);
    }

    private Restarts chooseRestarts() {
        if (reboot) {
            return Restarts.HOSTS;
        }
        return restart ? Restarts.ALL : Restarts.AS_NEEDED;
    }

    private void checkUsage(int overridingGoals) {
        if (arguments.size() > 1) {
            String first = arguments.get(0);
            throw new UsageException("Expected one topology file, but got " + Messages.quoteAll(arguments) + "."
                    + NameSuggester.didYouMean(first, spec.subcommands().keySet()));
        }
        if (restart && reboot) {
            throw new UsageException("Use only one of --restart and --reboot.");
        }
        if (direct && upgradeVersion == null) {
            throw new UsageException("--direct needs --upgrade-to.");
        }
        long goals = Stream.of(
                        !lost.isEmpty(),
                        !unavailable.isEmpty(),
                        !toDrain.isEmpty(),
                        upgradeVersion != null,
                        lost.isEmpty() && (restart || reboot || !targets.isEmpty()))
                .filter(isGiven -> isGiven)
                .count();
        if (goals + overridingGoals > 1) {
            throw new UsageException("Use only one of --lost, --unavailable, --drain, --upgrade-to, --rebuild,"
                    + " --rejoin, --remove-stale-peers, --rebalance, --prune, --first-deployment, and --target,"
                    + " --restart or --reboot.");
        }
    }
}
