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
import io.stretchc.cli.common.EnumConverter;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cli.common.VersionConverter;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code stretchc plan} that say what to plan, and the plan that each combination of them selects. */
final class PlanChoices {
    // The descriptions of options that some subcommands have, too.
    static final String TARGET_HELP = "Limit the plan to this server, site or stream (ACCOUNT/STREAM), and to streams"
            + " that must move off a changed server. Repeatable.";
    static final String FROM_HELP = "What the servers run now: a topology file, git:REV:path, or a file or directory"
            + " of server configurations. Avoids needless restarts, and lets `lifecycle` stop removed servers.";
    static final String BACKUPS_HELP =
            "Backup directory. A stream with no surviving replica is restored from its newest complete backup.";
    static final String RESTART_HELP =
            "Force a rolling restart of all servers, or those of --target, even if nothing changed.";
    static final String DIRECT_HELP = "set a feature flag instead of going through an intermediate version. A second"
            + " stage removes the flag.";
    static final String TECHNIQUE_HELP = "How to restore the meta quorum: arbiter, new-servers, stand-ins or rescue"
            + " (default: the best one for the server version).";

    @Option(
            names = "--lost",
            paramLabel = "NAMES",
            description =
                    "Declare these sites or servers lost, and fail over. They must stay stopped until a plan brings them"
                            + " back. Once the failover is complete, plan the other changes without them. Separate"
                            + " names with commas.")
    List<String> lost = List.of();

    @Option(
            names = "--unavailable",
            paramLabel = "NAMES",
            description = "These sites or servers are down, and will return with their data: plan a temporary"
                    + " failover, or their rejoin.")
    List<String> unavailable = List.of();

    @Option(
            names = "--drain",
            paramLabel = "NAMES",
            description = "Drain these sites or servers, so that they can be stopped for maintenance.")
    List<String> toDrain = List.of();

    @Option(
            names = "--upgrade-to",
            paramLabel = "VERSION",
            converter = VersionConverter.class,
            description = "Plan a rolling upgrade or rollback to this nats-server version.")
    @Nullable
    ServerVersion upgradeVersion;

    @Option(names = "--target", paramLabel = "NAME", description = TARGET_HELP)
    List<String> targets = List.of();

    @Option(names = "--from", paramLabel = "OLD", description = FROM_HELP)
    @Nullable
    String oldTopology;

    @Option(names = "--backups", paramLabel = "DIR", description = BACKUPS_HELP)
    @Nullable
    String backupsDirectory;

    @Option(
            names = "--technique",
            paramLabel = "NAME",
            converter = EnumConverter.ForTechnique.class,
            description = TECHNIQUE_HELP)
    @Nullable
    Technique technique;

    @Option(names = "--restart", description = RESTART_HELP)
    boolean restart;

    @Option(
            names = "--reboot",
            description = "Reboot all hosts, or those of --target, one at a time. Needs the SSH driver.")
    private boolean reboot;

    @Option(names = "--direct", description = "For an upgrade: " + DIRECT_HELP)
    boolean direct;

    @Option(
            names = "--only",
            paramLabel = "STAGE",
            converter = SingleStage.Converter.class,
            description = "Plan only this stage, also if the cluster needs another one first: failover (with --lost or"
                    + " --unavailable), return (with --unavailable), replace (with --lost), re-replicate, repair,"
                    + " changes or placement.")
    @Nullable
    SingleStage only;

    @Option(
            names = "--by",
            paramLabel = "SERVER",
            description = "With --lost SERVER: the running server or declared replacement that takes over from it.")
    @Nullable
    String successor;

    @Option(
            names = "--stream",
            paramLabel = "STREAM",
            description = "With --only re-replicate: limit the plan to this stream (ACCOUNT/STREAM). Repeatable.")
    List<String> streams = List.of();

    @Option(
            names = "--undo",
            description =
                    "With --only re-replicate: move streams back to their preferred placement, and remove temporary tags.")
    boolean undo;

    @Mixin
    final PlanOverrides overrides = new PlanOverrides();

    /**
     * Creates the plan that these options select.
     *
     * @param topologyArgument null for the default topology
     */
    ExitCode createPlan(Console console, PlanOptions options, @Nullable String topologyArgument)
            throws CredentialsException {
        List<PlanCreator.Goal> overridingGoals = overrides.goals(console, oldTopology);
        checkUsage(overridingGoals.size());
        var change = createChangeGoal(console);
        Optional<PlanCreator.Goal> stageGoal = findSingleStage().map(stage -> goalOf(stage, change));
        String file = options.connectionOptions.chooseTopologyFile(console, topologyArgument);
        Optional<MirroredFile> mirrored = TopologyLoader.findMirrored(console, file);
        if (mirrored.isPresent() && overridingGoals.isEmpty() && stageGoal.isEmpty()) {
            return planMirrored(console, options, mirrored.get());
        }
        PlanCreator creator = options.newPlanCreator(console, file);
        if (stageGoal.isPresent()) {
            return creator.createPlan(stageGoal.get(), technique, backupsDirectory);
        }
        if (!overridingGoals.isEmpty()) {
            return creator.createPlan(overridingGoals.get(0));
        }
        if (!toDrain.isEmpty()) {
            return creator.createPlan(PlanCreator.drainGoal(toDrain));
        }
        if (upgradeVersion != null) {
            return creator.createPlan(creator.upgradeGoal(upgradeVersion, change));
        }
        if (lost.isEmpty() && selectsChanges()) {
            return creator.createPlan(change);
        }
        return creator.createRecommendedPlan(
                change, new RecommendationPresenter.Answers(lost, unavailable), technique, backupsDirectory);
    }

    private Optional<SingleStage> findSingleStage() {
        return only == null && successor != null ? Optional.of(SingleStage.REPLACE) : Optional.ofNullable(only);
    }

    private PlanCreator.Goal goalOf(SingleStage stage, ConfigChangeGoal change) {
        return switch (stage) {
            case FAILOVER ->
                PlanCreator.scenarioGoal(
                        lost.isEmpty()
                                ? new Scenario.Bridge(FailureScope.encode(unavailable))
                                : new Scenario.Recover(FailureScope.encode(lost)));
            case RETURN -> PlanCreator.scenarioGoal(new Scenario.Return(FailureScope.encode(unavailable)));
            case REPLACE ->
                PlanCreator.scenarioGoal(new Scenario.Replace(
                        new ServerName(FailureScope.encode(lost).text()),
                        successor == null ? null : new ServerName(successor)));
            case RE_REPLICATE ->
                PlanCreator.scenarioGoal(new Scenario.Fallback(
                        streams.stream().map(PlanChoices::parseStream).toList(), undo));
            case REPAIR -> PlanCreator.scenarioGoal(new Scenario.Refill());
            case CHANGES -> change;
            case PLACEMENT -> PlanCreator.scenarioGoal(new Scenario.Home());
        };
    }

    private static StreamId parseStream(String argument) {
        int slash = argument.indexOf('/');
        if (slash < 1 || slash == argument.length() - 1) {
            throw new UsageException("invalid stream " + Messages.quote(argument) + ": expected ACCOUNT/STREAM");
        }
        return new StreamId(argument.substring(0, slash), argument.substring(slash + 1));
    }

    private ExitCode planMirrored(Console console, PlanOptions options, MirroredFile file) {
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
            return creator.createSitePlans(
                    (siteConsole, siteCreator) -> siteCreator.upgradeGoal(version, createChangeGoal(siteConsole)));
        }
        SiteGoal change = (siteConsole, siteCreator) -> {
            var goal = createChangeGoal(siteConsole);
            return restart || reboot ? goal : siteCreator.recommendedGoal(goal);
        };
        if (lostSite.isPresent()) {
            return creator.createPlanWithout(lostSite.get(), change);
        }
        return restart || reboot ? creator.createSitePlans(change) : creator.createNextPlan(change);
    }

    private ConfigChangeGoal createChangeGoal(Console console) {
        var change = new ConfigChangeGoal(console, oldTopology, targets, chooseRestarts());
        return direct ? change.withDirectUpgrade() : change;
    }

    private Restarts chooseRestarts() {
        if (reboot) {
            return Restarts.HOSTS;
        }
        return restart ? Restarts.ALL : Restarts.AS_NEEDED;
    }

    private boolean selectsChanges() {
        return restart || reboot || !targets.isEmpty();
    }

    private void checkUsage(int overridingGoals) {
        require(!(restart && reboot), "Use only one of --restart and --reboot.");
        require(successor == null || !lost.isEmpty(), "--by needs --lost.");
        require(
                successor == null || only == null || only == SingleStage.REPLACE,
                "--by cannot be used with --only " + only + ".");
        require(!undo || only == SingleStage.RE_REPLICATE, "--undo needs --only re-replicate.");
        require(
                streams.isEmpty() || only == SingleStage.RE_REPLICATE,
                "--stream needs --only re-replicate. To limit changes to a stream, use --target.");
        long goals = overridingGoals
                + Stream.of(
                                !lost.isEmpty(),
                                !unavailable.isEmpty(),
                                !toDrain.isEmpty(),
                                upgradeVersion != null,
                                lost.isEmpty() && selectsChanges())
                        .filter(isGiven -> isGiven)
                        .count();
        require(
                goals <= 1,
                "Use only one of --lost, --unavailable, --drain, --upgrade-to, --rebuild, --rejoin,"
                        + " --remove-stale-peers, --rebalance, --prune, --first-deployment, and --target, --restart or"
                        + " --reboot.");
        require(
                !direct
                        || upgradeVersion != null
                        || ((goals == 0 || !lost.isEmpty()) && findSingleStage().isEmpty()),
                "--direct needs a plan that can have an upgrade: plain `plan`, --lost or --upgrade-to.");
        findSingleStage().ifPresent(stage -> checkUsageOf(stage, goals));
    }

    /** @param goals how many other options select a plan: one or none */
    private void checkUsageOf(SingleStage stage, long goals) {
        String option = only == null ? "--by" : "--only " + stage;
        require(
                stage == SingleStage.CHANGES || !selectsChanges(),
                option + " cannot be used with --target, --restart or --reboot.");
        switch (stage) {
            case FAILOVER ->
                require(!lost.isEmpty() || !unavailable.isEmpty(), option + " needs --lost or --unavailable.");
            case RETURN -> require(!unavailable.isEmpty(), option + " needs --unavailable.");
            case REPLACE ->
                require(
                        !lost.isEmpty()
                                && FailureScope.decode(FailureScope.encode(lost))
                                                .size()
                                        == 1,
                        option + " needs --lost with one server.");
            case RE_REPLICATE, REPAIR, CHANGES, PLACEMENT ->
                require(
                        goals == 0 || (lost.isEmpty() && selectsChanges()),
                        option + " cannot be used with another option that selects a plan, such as --lost or --drain.");
        }
    }

    private static void require(boolean condition, String mistake) {
        if (!condition) {
            throw new UsageException(mistake);
        }
    }
}
