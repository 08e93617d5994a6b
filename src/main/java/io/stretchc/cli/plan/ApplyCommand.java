package io.stretchc.cli.plan;

import io.stretchc.application.apply.ApplicablePlan;
import io.stretchc.application.apply.ApplicableStages;
import io.stretchc.application.apply.ApplyOptions;
import io.stretchc.application.apply.ApplyRun;
import io.stretchc.application.apply.StagedApply;
import io.stretchc.application.mirroring.MirroredApply;
import io.stretchc.application.mirroring.MirroredPlanCreator;
import io.stretchc.application.mirroring.SiteGoal;
import io.stretchc.application.mirroring.UndeployedSiteChanges;
import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.plan.PlanRequest;
import io.stretchc.application.plan.RecommendationPresenter;
import io.stretchc.application.plan.RemainingMoves;
import io.stretchc.application.plan.UndeployedChanges;
import io.stretchc.application.session.Comparisons;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.FileArgument;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.PlanFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.ConnectionOptions;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.importer.InputKind;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc apply}: applies a plan to a live cluster. */
@Command(
        name = "apply",
        description = {
            "Apply a plan to a live cluster, or resume an interrupted apply.",
            "Checks the preconditions and the result of each step, and skips steps that would change"
                    + " nothing. If the cluster changes, plans the rest again within the limits of the approval."
                    + " Progress is recorded in a journal; after an interruption, run the same command again to resume."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc apply plan.yaml",
            "  stretchc apply plan.yaml --dry-run",
            "  stretchc apply plan.yaml --approve 3f2a9c1d07be --attest-lost us --reason \"fire, power is cut\""
        })
public final class ApplyCommand extends AbstractCommand {
    /** Where the plan is written if the argument is a topology. */
    private static final String DEFAULT_PLAN_FILE = "plan.yaml";

    @Parameters(
            index = "0",
            paramLabel = "PLAN",
            description = "Plan file. Given a topology file, creates the next plan as `plan.yaml` and applies it.")
    private String planFile;

    @Option(
            names = "--dry-run",
            description = "Show what each step would do, without changing the cluster or writing files.")
    private boolean dryRun;

    @Option(
            names = "--exact",
            description =
                    "Run only the listed steps, and no repair. Refuse the plan if the cluster has changed since it was created.")
    private boolean exact;

    @Option(
            names = "--approve",
            paramLabel = "ID",
            description = "Approve the plan without a prompt. ID is at least the first 12 characters of the plan id.")
    private @Nullable String approvedId;

    @Option(
            names = "--yes",
            description =
                    "Approve the plan without a prompt, unless it has irreversible steps, or may lose, skip or repeat messages.")
    private boolean yes;

    @Option(
            names = "--attest-lost",
            paramLabel = "SITE",
            description = "Declare a site lost: confirm that its servers are down and fenced, so that they cannot"
                    + " restart. Requires --reason.")
    private List<String> attestedSites = List.of();

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "How you verified that the site is down. Recorded in the journal.")
    private @Nullable String reason;

    @Option(
            names = "--topology",
            paramLabel = "FILE",
            description = "Topology that the plan was created from (default: searched for in the current directory,"
                    + " the plan's directory and topologies/).")
    private @Nullable String topologyFile;

    @Option(names = "--journal", paramLabel = "FILE", description = "Journal file (default: PLAN.journal.jsonl).")
    private @Nullable String journalFile;

    @Option(
            names = "--copies-made",
            description = "Confirm that you have already backed up the stores of the surviving servers.")
    private boolean copiesMade;

    @Option(names = "--no-copy-stores", description = "Skip the store backup of the surviving servers.")
    private boolean noCopies;

    @Option(
            names = "--stores-empty",
            description = "Confirm that servers which must start with an empty store have no data. Required without"
                    + " a terminal if `lifecycle` has commands but no `set_aside`.")
    private boolean storesEmpty;

    @Option(
            names = "--copies",
            paramLabel = "DIR",
            description = "Directory for store backups (default: PLAN.stores). Each run creates a subdirectory.")
    private @Nullable String copiesDirectory;

    @Option(
            names = "--backups",
            paramLabel = "DIR",
            description = "Directory of the stream backups that the plan restores, as passed to `plan`.")
    private @Nullable String backupsDirectory;

    @Option(
            names = "--backup-to",
            paramLabel = "DIR",
            description = "Back up every stream that has a leader to DIR first. Changes nothing if the backup fails.")
    private @Nullable String backupTarget;

    @Option(
            names = "--no-lock",
            description = "Do not acquire the cluster lock. Use this only if the lock cannot be checked and no other"
                    + " apply is running.")
    private boolean noLock;

    @Option(
            names = "--pause-after",
            paramLabel = "STEP",
            description = "Pause after the step with this id, and exit with code 5. `show --steps` lists the ids.")
    private @Nullable String pauseAfter;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Directory of the compiled server configurations (default: out).")
    private String configDirectory = "out";

    @Option(
            names = "--moves",
            paramLabel = "N",
            description = "Maximum number of concurrent stream moves (default: 32, or up to 128 for small streams that"
                    + " do not accept writes).")
    private @Nullable Integer maxMoves;

    @Option(
            names = "--move-bytes",
            paramLabel = "MB",
            description = "Maximum total size of concurrent stream moves, in MB (default: 64). A larger stream"
                    + " moves alone. Streams that do not accept writes may exceed it.")
    private long maxMoveMegabytes = 64L;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    protected ExitCode run(Console console) throws QueryFault, CredentialsException, RecorderFault {
        console.keepShowingActivity("Applying");
        checkUsage();
        if (FileArgument.kindOf(planFile) != InputKind.TOPOLOGY) {
            return apply(console, planFile, topologyFile);
        }
        ExitCode planning = createPlan(console, planFile);
        boolean hasChanges = planning == ExitCode.DIFFERENT;
        return hasChanges ? apply(console, DEFAULT_PLAN_FILE, planFile) : planning;
    }

    private void checkUsage() {
        // Suggested commands have "..." as a placeholder for the reason.
        boolean hasReason = reason != null && !reason.isBlank() && !reason.equals("...");
        if (!attestedSites.isEmpty() && !hasReason) {
            throw new UsageException(
                    "`--attest-lost` requires `--reason`\n\nDescribe how you verified that the site is down.");
        }
        if (copiesMade && noCopies) {
            throw new UsageException("`--copies-made` and `--no-copy-stores` cannot be used together");
        }
        if (maxMoves != null) {
            OptionChecks.requireAtLeast("--moves", maxMoves, 1);
        }
        OptionChecks.requireAtLeast("--move-bytes", maxMoveMegabytes, 0);
        if (planFile.equals("-") && journalFile == null) {
            throw new UsageException("a plan from standard input requires `--journal`");
        }
    }

    private ExitCode apply(Console console, String file, @Nullable String topology)
            throws QueryFault, CredentialsException, RecorderFault {
        Optional<StagedPlanCodec.Saved> staged = PlanFile.findStaged(file, console);
        if (staged.isPresent()) {
            return applyStages(console, staged.get(), toApplyOptions(file, topology));
        }
        PlanCodec.Reading.Good reading = PlanFile.read(file, console);
        Plan plan = reading.plan();
        checkPauseAfter(plan.steps().stream().map(Step::id), file);
        Console siteConsole = selectSiteOf(plan, console, file, topology);
        var steps = new ApplicablePlan.OfCluster(plan, reading.id(), Comparisons.of(siteConsole), /* stage= */ null);
        ApplyRun.FollowUp followUp = PlanGoal.of(plan).mayLeaveRequestedChanges() && siteConsole.siteView() == null
                ? new UndeployedChanges(siteConsole, connectionOptions.connection())::check
                : ApplyRun.FollowUp.NONE;
        return new ApplyRun(siteConsole, toApplyOptions(file, topology), steps).run(followUp);
    }

    private ExitCode applyStages(Console console, StagedPlanCodec.Saved saved, ApplyOptions options)
            throws QueryFault, CredentialsException, RecorderFault {
        StagedPlan plan = saved.plan();
        Stream<StepId> stages = plan.stages().stream().map(Stage::id);
        if (!plan.isMirrored()) {
            Stream<StepId> steps = plan.plans().stream()
                    .flatMap(stage -> stage.steps().stream())
                    .map(Step::id);
            checkPauseAfter(Stream.concat(stages, steps), options.file());
            var placement = new RemainingMoves(console, options.connection());
            ApplicableStages.Opener opener =
                    (context, applicable) -> new StagedApply(context, applicable, placement::plan);
            return new ApplyRun(console, options, new ApplicableStages(plan, saved.id(), opener))
                    .run(
                            plan.onlyUpgrades()
                                    ? ApplyRun.FollowUp.NONE
                                    : new UndeployedChanges(console, options.connection())::check);
        }
        checkPauseAfter(stages, options.file());
        if (backupTarget != null || console.siteView() != null) {
            throw new UsageException("""
                    `--backup-to` and `--in-site` work on one cluster, but the plan is for mirrored clusters

                    To back up a site first, run `stretchc backup` with `--in-site`.""");
        }
        ApplyRun.FollowUp followUp = UndeployedSiteChanges.arePossibleAfter(plan)
                ? new UndeployedSiteChanges(console, options.connection())::check
                : ApplyRun.FollowUp.NONE;
        return new ApplyRun(console, options, new ApplicableStages(plan, saved.id(), MirroredApply::new)).run(followUp);
    }

    /** A plan that was created with {@code --in-site} is for that site, whether or not the option is repeated. */
    private Console selectSiteOf(Plan plan, Console console, String file, @Nullable String topology) {
        List<Path> candidates = topology == null ? PlanFile.topologyCandidates(plan, file) : List.of(Path.of(topology));
        candidates.stream()
                .flatMap(candidate -> TopologyLoader.findMirrored(console, candidate.toString()).stream())
                .flatMap(mirrored -> mirrored.topology().findSiteOfCluster(plan.cluster()).stream())
                .findFirst()
                .ifPresent(site -> {
                    connectionOptions.selectSite(site.text());
                    root().selectSite(site);
                });
        return root().console();
    }

    private void checkPauseAfter(Stream<StepId> steps, String file) {
        if (pauseAfter != null && steps.noneMatch(step -> step.text().equals(pauseAfter))) {
            throw new UsageException("the plan has no step " + Messages.quote(pauseAfter)
                    + "\n\nTo list the step ids, run: stretchc show " + DisplayedArgument.quote(file) + " --steps");
        }
    }

    /** Creates the next plan for a topology and prints its summary. Returns {@code DIFFERENT} if it has steps. */
    private ExitCode createPlan(Console console, String topology) {
        var request = new PlanRequest(
                topology,
                /* snapshot= */ null,
                /* since= */ null,
                /* compared= */ List.of(),
                DEFAULT_PLAN_FILE,
                /* detailedExitCode= */ true,
                /* isAppliedNext= */ true,
                connectionOptions.connection());
        Optional<MirroredFile> mirrored = TopologyLoader.findMirrored(console, topology);
        if (mirrored.isPresent()) {
            var creator = new MirroredPlanCreator(console, request, mirrored.get());
            return mirrored.get().topology().sites().stream()
                    .filter(site -> attestedSites.contains(site.text()))
                    .findFirst()
                    .map(lost -> creator.createPlanWithout(lost, SiteGoal.RECOMMENDED))
                    .orElseGet(() -> creator.createNextPlan(SiteGoal.RECOMMENDED));
        }
        return new PlanCreator(console, request)
                .createRecommendedPlan(
                        ConfigChangeGoal.withDefaults(console),
                        new RecommendationPresenter.Answers(attestedSites, List.of()),
                        null,
                        backupsDirectory);
    }

    private ApplyOptions toApplyOptions(String file, @Nullable String topology) {
        return new ApplyOptions(
                file,
                topology,
                approvedId,
                yes,
                attestedSites.stream()
                        .map(site -> FailureScope.encode(List.of(site)))
                        .toList(),
                reason,
                copiesMade,
                noCopies,
                storesEmpty,
                copiesDirectory,
                backupsDirectory,
                backupTarget,
                dryRun,
                exact,
                noLock,
                pauseAfter,
                journalFile,
                configDirectory,
                maxMoves,
                maxMoveMegabytes,
                /* isPlanShown= */ !file.equals(planFile),
                connectionOptions.connection());
    }
}
