package io.stretchc.cli;

import io.stretchc.application.apply.ApplyOptions;
import io.stretchc.application.apply.ApplyRun;
import io.stretchc.application.plan.Comparisons;
import io.stretchc.application.plan.ConfigChangeGoal;
import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.plan.PlanRequest;
import io.stretchc.application.plan.RecommendationPresenter;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.PlanFile;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc apply}: applies a plan to a live cluster. */
@Command(
        name = "apply",
        description = {
            "Carry out a plan on a live cluster, or continue it where an earlier run stopped.",
            "Checks before each step what must hold, skips a step whose result already holds, and"
                    + " checks the result after each step. Everything is recorded in a journal: after any"
                    + " interruption, even a kill, the same command continues and comes to the same end. Finds the"
                    + " login like `observe`."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc apply plan.yaml --dry-run",
            "  stretchc apply plan.yaml --approve 3f2a9c1d07be --attest-lost us --reason \"fire, power is cut\"",
            "  stretchc apply plan.yaml"
        })
final class ApplyCommand extends AbstractCommand {
    /** Where the plan is written if the argument is a topology. */
    private static final String DEFAULT_PLAN_FILE = "plan.yaml";

    @Parameters(
            index = "0",
            paramLabel = "PLAN",
            description = "Plan file. For a topology file, the plan that is due is made first, as `plan.yaml`.")
    private String planFile;

    @Option(
            names = "--topology",
            paramLabel = "FILE",
            description = "The topology that the plan was made from, if it is not in this directory, in topologies/"
                    + " or beside the plan.")
    private @Nullable String topologyFile;

    @Option(
            names = "--approve",
            paramLabel = "ID",
            description = "Approve the plan with this id; at least its first 12 digits.")
    private @Nullable String approvedId;

    @Option(names = "--yes", description = "Approve the plan if none of its steps is irreversible.")
    private boolean yes;

    @Option(
            names = "--attest-lost",
            paramLabel = "SITE",
            description = "Confirm that a site is gone or fenced: its servers do not run and will not start by"
                    + " themselves.")
    private List<String> attestedSites = List.of();

    @Option(names = "--reason", paramLabel = "TEXT", description = "How you know it; recorded in the journal.")
    private @Nullable String reason;

    @Option(
            names = "--copies-made",
            description = "You have already copied the stores of the survivors; stretchc makes no copies.")
    private boolean copiesMade;

    @Option(names = "--no-copy-stores", description = "Go on without copies of the survivors' stores.")
    private boolean noCopies;

    @Option(
            names = "--stores-empty",
            description = "Confirm that the servers which the plan starts with an empty store have no data. Needed"
                    + " without a terminal if the `command` lifecycle has no `set_aside`.")
    private boolean storesEmpty;

    @Option(
            names = "--copies",
            paramLabel = "DIR",
            description = "Directory for the copies of stores (default: PLAN.stores). Each run makes a new directory"
                    + " in it.")
    private @Nullable String copiesDirectory;

    @Option(
            names = "--backups",
            paramLabel = "DIR",
            description = "Directory of the backups that the plan restores streams from, as given to `plan`.")
    private @Nullable String backupsDirectory;

    @Option(
            names = "--backup-to",
            paramLabel = "DIR",
            description = "Before the first step, back up every stream that has a leader to DIR, or stop.")
    private @Nullable String backupTarget;

    @Option(names = "--dry-run", description = "Show what would be done; change nothing and write nothing.")
    private boolean dryRun;

    @Option(
            names = "--no-lock",
            description = "Do not acquire the cluster lock. Use this only if the lock cannot be checked and no other"
                    + " apply is running.")
    private boolean noLock;

    @Option(names = "--pause-after", paramLabel = "STEP", description = "Stop after this step.")
    private @Nullable String pauseAfter;

    @Option(names = "--journal", paramLabel = "FILE", description = "Journal file (default: PLAN.journal.jsonl).")
    private @Nullable String journalFile;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Directory into which `compile` wrote the configurations of servers (default: out).")
    private String configDirectory = "out";

    @Option(
            names = "--moves",
            paramLabel = "N",
            description = "How many streams may move at the same time (default: 32).")
    private int maxMoves = 32;

    @Option(
            names = "--move-bytes",
            paramLabel = "MB",
            description = "How many megabytes of streams may move at the same time (default: 64); one stream may"
                    + " always move, and those without a leader.")
    private long maxMoveMegabytes = 64L;

    @Mixin
    private final ConnectionOptions connectionOptions = new ConnectionOptions();

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException, RecorderFault {
        checkUsage();
        if (!PlanFile.isTopology(planFile)) {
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
                    "`--attest-lost` needs `--reason` in words of your own: say how you know that the site is gone.");
        }
        if (copiesMade && noCopies) {
            throw new UsageException("`--copies-made` and `--no-copy-stores` cannot be used together.");
        }
        OptionChecks.requireAtLeast("--moves", maxMoves, 1);
        OptionChecks.requireAtLeast("--move-bytes", maxMoveMegabytes, 0);
        if (planFile.equals("-") && journalFile == null) {
            throw new UsageException("A plan from standard input needs `--journal`.");
        }
    }

    private ExitCode apply(Console console, String file, @Nullable String topology)
            throws QueryFault, CredentialsException, RecorderFault {
        PlanCodec.Reading.Good reading = PlanFile.read(file, console);
        Plan plan = reading.plan();
        if (pauseAfter != null
                && plan.steps().stream().noneMatch(step -> step.id().text().equals(pauseAfter))) {
            throw new UsageException(
                    "The plan has no step " + Messages.quote(pauseAfter) + "; `stretchc show` lists them.");
        }
        return new ApplyRun(console, toApplyOptions(file, topology), plan, reading.id(), Comparisons.of(console)).run();
    }

    /** Creates the next plan for a topology and prints its summary. Returns {@code DIFFERENT} if it has steps. */
    private ExitCode createPlan(Console console, String topology) {
        var request = new PlanRequest(
                topology,
                null,
                DEFAULT_PLAN_FILE,
                /* detailedExitCode= */ true,
                /* isAppliedNext= */ true,
                connectionOptions.connection());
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
                noLock,
                pauseAfter,
                journalFile,
                configDirectory,
                maxMoves,
                maxMoveMegabytes,
                connectionOptions.connection());
    }
}
