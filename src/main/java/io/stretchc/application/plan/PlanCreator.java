package io.stretchc.application.plan;

import io.stretchc.application.apply.JournalFile;
import io.stretchc.application.apply.SafetyCopyDirectory;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MissingReply;
import io.stretchc.application.session.PlanFile;
import io.stretchc.application.session.PlanFileHistory;
import io.stretchc.application.session.RequiredCredentials;
import io.stretchc.application.session.WriteDenial;
import io.stretchc.backups.store.BackupException;
import io.stretchc.change.baseline.DrainPlanner;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.Capability;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.UnsafePlanException;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.replace.StreamReplacement;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.release.Technique;
import io.stretchc.render.PlanView;
import io.stretchc.render.TextPlan;
import io.stretchc.render.plan.PlanRefusalText;
import io.stretchc.render.plan.PlanSummary;
import io.stretchc.render.stages.StagedPlanView;
import io.stretchc.render.stages.TextStagedPlan;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@code stretchc plan}.
 *
 * <ol>
 *   <li>Load the topology, and observe the cluster or read its snapshot.
 *   <li>Create the plan for the {@link Goal}; see {@link ClusterPlanning} and {@link HostPlanning}.
 *   <li>Refuse it if servers that it treats as lost can be reached from here.
 *   <li>Verify it in the simulator. An unsafe plan ends the command with {@link ExitCode#BUG}.
 *   <li>Add the stages that follow it, and what they leave out; see {@link StagePlanning}.
 *   <li>Write the plan, or print why there is none.
 * </ol>
 */
public final class PlanCreator {
    private static final Logger LOG = LoggerFactory.getLogger(PlanCreator.class);
    private static final String DEFAULT_FILE = "plan.yaml";
    private static final String NOT_SAVED =
            "\nThis plan was not saved. To save it for `apply`, run the same command with `-o " + DEFAULT_FILE + "`.";
    private static final String STANDARD_STREAM = "-";

    private final Console console;
    private final PlanRequest request;
    private final PlanVerifier verifier;
    private final PlanCodec codec = new PlanCodec();
    private boolean isFileWritten;

    public PlanCreator(Console console, PlanRequest request) {
        this(console, request, new PlanVerifier());
    }

    PlanCreator(Console console, PlanRequest request, PlanVerifier verifier) {
        this.console = console;
        this.request = request;
        this.verifier = verifier;
    }

    /** What the operator wants a plan for. */
    @FunctionalInterface
    public interface Goal {
        PlanResult plan(LiveTopology topology, PlanInput input);

        /**
         * Returns whether the operator would take this result to cover the whole topology. If so, they are told of a
         * version that differs from it, because no change of the configuration upgrades servers.
         */
        default boolean coversWholeTopology(PlanResult result) {
            return false;
        }

        /** Returns the servers in which the last planning found no difference, but did not see every setting. */
        default List<ServerName> unseenServers() {
            return List.of();
        }

        /** Returns whether the goal is planned from the files of the stores, without observing the cluster. */
        default boolean needsOnlyStores() {
            return false;
        }

        /** Returns whether the operator says that the servers have never run. */
        default boolean requestsFirstDeployment() {
            return false;
        }

        /** Returns how the operator wants the topology to be compared with the cluster, if they have said so. */
        default Optional<ConfigChangeGoal> findChangeGoal() {
            return Optional.empty();
        }

        /** Returns whether further stages may follow the first plan. */
        default boolean hasStages() {
            return false;
        }

        /** Returns whether the cluster matches the topology after the last stage. */
        default boolean reachesTopology() {
            return hasStages();
        }

        /** Plans the next of these stages. */
        default PlanResult planAfter(LiveTopology topology, Forecast forecast) {
            return new PlanResult.NothingToDo("The goal has one stage.");
        }

        /** Returns what the operator has said about unreachable servers, if they leave the scenario to stretchc. */
        default Optional<RecommendationPresenter.Answers> findAnswers() {
            return Optional.empty();
        }
    }

    /** Returns the goal of planning a scenario that the operator has named. */
    public static Goal scenarioGoal(Scenario scenario) {
        return (topology, input) -> Planner.plan(input.withFailureScope(scenario.site()), scenario);
    }

    /** Returns the goal of draining servers and sites before they are stopped. */
    public static Goal drainGoal(List<String> names) {
        return (topology, input) -> DrainPlanner.plan(
                input, topology.withCurrentNames(input.snapshot()).topology().backbone(), names);
    }

    /**
     * Returns the goal of upgrading all servers.
     *
     * @param change has the options of the operator
     */
    public Goal upgradeGoal(ServerVersion to, ConfigChangeGoal change) {
        return new UpgradeGoal(console, request.file(), change.upgradeTo(to), change);
    }

    /**
     * Creates the plan that the cluster needs next. A plan whose application was interrupted is kept: {@code apply}
     * resumes it, and {@code plan} refuses.
     *
     * @param technique the way to restore a quorum; null for the best one
     * @param backups the directory with backups of streams that may be lost; null for none
     */
    public ExitCode createRecommendedPlan(
            ConfigChangeGoal change,
            RecommendationPresenter.Answers answers,
            @Nullable Technique technique,
            @Nullable String backups) {
        String file = Objects.requireNonNullElse(request.output(), DEFAULT_FILE);
        if (request.snapshot() == null && answers.equals(RecommendationPresenter.Answers.NONE) && canBeResumed(file)) {
            if (request.isAppliedNext()) {
                console.say("The apply of " + Messages.quote(file) + " has not finished, so no new plan is created.");
                return ExitCode.DIFFERENT;
            }
            return console.fail(
                    ExitCode.REFUSED,
                    "cannot create a plan: the apply of " + Messages.quote(file) + " has not finished\n\n"
                            + "The file was not changed. A new plan needs another file name (-o).\n\n"
                            + "To resume the apply:\n  stretchc apply " + DisplayedArgument.quote(file)
                            + request.connection().toArguments());
        }
        return createPlan(
                new RecommendationPresenter(console, verifier, change, answers, commandArguments()),
                technique,
                backups);
    }

    /** A plan whose topology was edited since it was begun must not be resumed: it would bring the old one back. */
    private boolean canBeResumed(String planFile) {
        try {
            if (!JournalFile.isInProgress(planFile) || !PlanFileHistory.holdsPlanOfJournal(planFile)) {
                return false;
            }
            Path savedTopology = JournalFile.topologyCopyPath(planFile);
            return !Files.isRegularFile(savedTopology)
                    || request.file().equals(STANDARD_STREAM)
                    || Files.mismatch(savedTopology, Path.of(request.file())) < 0;
        } catch (IOException | InvalidPathException e) {
            return false; // a file that cannot be read is not an interrupted plan
        }
    }

    public ExitCode createPlan(Goal goal) {
        return createPlan(goal, null, null);
    }

    /**
     * Creates the plan for a goal, and writes it.
     *
     * @param technique the way to restore a quorum; null for the best one
     * @param backups the directory with backups of streams that may be lost; null for none
     */
    public ExitCode createPlan(Goal goal, @Nullable Technique technique, @Nullable String backups) {
        ExitCode code;
        try {
            code = planAndReport(goal, technique, backups);
        } catch (UnsafePlanException bug) {
            PlannerBugReport.lines(bug).forEach(console::say);
            code = ExitCode.BUG;
        } catch (QueryFault | CredentialsException | BackupException e) {
            code = console.fail(ExitCode.of(e), e.getMessage());
        } catch (ClusterPlanning.LostServersRunException e) {
            code = console.fail(ExitCode.REFUSED, e.getMessage());
        } catch (IOException e) {
            throw CommandExitException.cannotWrite(request.output(), e);
        }
        warnIfFileIsOutdated();
        return code;
    }

    /** Warns if no plan was written, but the output file exists. */
    public void warnIfFileIsOutdated() {
        String file = request.output();
        if (!isFileWritten && file != null && !file.equals(STANDARD_STREAM) && new File(file).exists()) {
            console.say("\nWarning: " + Messages.quote(file) + " was not updated. It still holds the previous plan.");
        }
    }

    private ExitCode planAndReport(Goal goal, @Nullable Technique technique, @Nullable String backups)
            throws QueryFault, CredentialsException, BackupException, IOException,
                    ClusterPlanning.LostServersRunException {
        // A plan for one mirrored site says nothing about the whole topology.
        Extent extent = console.siteView() == null ? Extent.ALL_STAGES : Extent.FIRST_PLAN;
        Outcome outcome = withDenialPreserved().plan(goal, technique, backups, extent);
        if (outcome.result() instanceof PlanResult.NothingToDo nothing) {
            Optional<MissingReply> missing = outcome.findMissingReply();
            if (missing.isPresent()) {
                throw missing.get().toFault();
            }
            return reportNothingToDo(nothing, outcome.input());
        }
        StagePlanning.Stages stages = outcome.stages();
        if (stages.list().isEmpty() && outcome.result() instanceof PlanResult.Refused refused) {
            return reportRefusal(refused);
        }
        if (stages.list().size() == 1 && outcome.result() instanceof PlanResult.Planned planned) {
            return reportPlan(planned.plan().withLeftOut(stages.leftOut()), outcome.topology());
        }
        PlanInput input = outcome.input();
        return reportStages(
                StagedPlan.ofCluster(
                        input.topology().backbone().name(),
                        input.source(),
                        stages.list(),
                        /* onlyUpgrades= */ !goal.reachesTopology(),
                        stages.leftOut()),
                outcome.topology());
    }

    private PlanCreator withDenialPreserved() throws CredentialsException {
        if (console.siteView() == null || request.snapshot() != null) {
            return this;
        }
        LiveTopology topology = LiveTopology.load(request.file(), console, request.connection());
        Console preserving = WriteDenial.preserve(console, topology, request.file());
        if (!Objects.equals(preserving.siteView(), console.siteView())) {
            console.say("This site denies writes. Only a plan without `--in-site` allows them again.");
        }
        return new PlanCreator(preserving, request, verifier);
    }

    /** Plans a goal without writing a file, for a check or for a plan of mirrored clusters to contain. */
    public Outcome planOnly(Goal goal, Extent extent) throws QueryFault {
        try {
            return plan(goal, null, null, extent);
        } catch (UnsafePlanException bug) {
            PlannerBugReport.lines(bug).forEach(console::say);
            throw new CommandExitException(ExitCode.BUG, null);
        } catch (CredentialsException | BackupException | ClusterPlanning.LostServersRunException e) {
            throw new CommandExitException(ExitCode.of(e), e.getMessage());
        }
    }

    /** Returns the goal of the plan that the cluster needs next, when the operator has declared no server lost. */
    public Goal recommendedGoal(ConfigChangeGoal change) {
        return new RecommendationPresenter(
                console, verifier, change, RecommendationPresenter.Answers.NONE, commandArguments());
    }

    /** How much of a goal is planned. */
    public enum Extent {
        FIRST_PLAN,
        ALL_STAGES
    }

    /** The result for the first plan, and the plans of all stages; none if that result is no plan. */
    public record Outcome(
            LiveTopology topology,
            PlanInput input,
            PlanResult result,
            List<ServerName> unseen,
            StagePlanning.Stages stages) {
        public List<Plan> laterPlans() {
            return stages.list().stream()
                    .skip(1)
                    .flatMap(stage -> Stream.ofNullable(stage.plan()))
                    .toList();
        }

        /** Returns a reply that the observation lacks. */
        public Optional<MissingReply> findMissingReply() {
            return MissingReply.find(topology, input.snapshot()).or(() -> MissingReply.ofUnseen(topology, unseen));
        }
    }

    private Outcome plan(Goal goal, @Nullable Technique technique, @Nullable String backups, Extent extent)
            throws QueryFault, CredentialsException, BackupException, ClusterPlanning.LostServersRunException {
        boolean isLive = request.snapshot() == null;
        LiveTopology topology = isLive
                ? LiveTopology.load(request.file(), console, request.connection())
                : LiveTopology.load(request.file(), console);
        if (goal.requestsFirstDeployment()) {
            FirstDeployment.checkRequest(topology, request);
        }
        if (goal.needsOnlyStores()) {
            return complete(goal, topology, ClusterPlanning.planFromStores(console, request, verifier, topology, goal));
        }
        if (!isLive || !LiveHosts.areUsedBy(topology)) {
            ClusterPlanning cluster = new ClusterPlanning(console, request, verifier, topology, technique, backups)
                    .atRunningGenerations(goal);
            return withStages(
                    complete(goal, cluster.topology(), planWithoutHosts(goal, cluster)), goal, cluster, extent);
        }
        try (LiveHosts hosts = LiveHosts.inspectWithDerivedStandbys(console, topology.topology(), request.file())) {
            ClusterPlanning cluster = new ClusterPlanning(
                            console, request, verifier, topology.withHosts(hosts), technique, backups)
                    .atRunningGenerations(goal);
            LiveHosts current = cluster.topology().hosts().orElseThrow();
            ClusterPlanning.Result first = new HostPlanning(console, verifier, cluster, current).plan(goal);
            return withStages(complete(goal, cluster.topology(), first), goal, cluster, extent);
        }
    }

    private ClusterPlanning.Result planWithoutHosts(Goal goal, ClusterPlanning cluster)
            throws QueryFault, CredentialsException, BackupException, ClusterPlanning.LostServersRunException {
        try {
            return cluster.plan(goal, cluster.observe());
        } catch (QueryFault e) {
            ResolvedTopology declared = cluster.topology().topology();
            boolean isEvidentlyNew = goal.findAnswers().equals(Optional.of(RecommendationPresenter.Answers.NONE))
                    && declared.backbone().version() != null
                    && !declared.backbone().isMirroredSite()
                    && FirstDeployment.isPending(cluster.topology());
            if (e.reason() != QueryFault.Reason.UNREACHABLE || !(isEvidentlyNew || goal.requestsFirstDeployment())) {
                throw e;
            }
            PlanInput input = cluster.inputFor(declared, ClusterSnapshot.ofStoppedCluster(declared.backbone()));
            return new ClusterPlanning.Result(input, FirstDeployment.plan(input, verifier));
        }
    }

    private Outcome complete(Goal goal, LiveTopology topology, ClusterPlanning.Result planning) {
        PlanResult result = RejectedStreams.refuseIfSent(planning.result(), topology.topology());
        if (result instanceof PlanResult.Planned planned
                && planned.plan().scenario().isFirstDeployment()) {
            result = goal.findChangeGoal()
                    .flatMap(ConfigChangeGoal::findPreviousFile)
                    .flatMap(from -> FirstDeployment.refuseBeside(
                            from, topology.topology().backbone(), console))
                    .orElse(result);
        }
        if (result instanceof PlanResult.Planned planned) {
            result = FirstDeployment.refuseSplitRisk(planned.plan(), planning.input())
                    .orElse(result);
        }
        if (goal.coversWholeTopology(result)) {
            result = mentionVersionDifference(result, topology, planning.input());
        }
        refuseIfEmptied(topology, planning.input().snapshot(), result);
        return new Outcome(topology, planning.input(), result, goal.unseenServers(), StagePlanning.Stages.of(result));
    }

    private Outcome withStages(Outcome first, Goal goal, ClusterPlanning cluster, Extent extent) {
        if (extent == Extent.FIRST_PLAN) {
            return first;
        }
        StagePlanning.Stages stages =
                new StagePlanning(console, verifier, cluster, goal).continueFrom(first.result(), first.input());
        return new Outcome(first.topology(), first.input(), stages.result(), first.unseen(), stages);
    }

    /** A failover must not wait for one stream. */
    private void refuseIfEmptied(LiveTopology topology, ClusterSnapshot snapshot, PlanResult result) {
        if (request.snapshot() != null) {
            return;
        }
        boolean isFailover = result instanceof PlanResult.Planned planned
                && PlanGoal.of(planned.plan()).isFailover();
        Optional<String> refusal = new SafetyCopyDirectory(
                        console, request.connection(), topology, Path.of(request.file()))
                .findRefusal(snapshot);
        if (refusal.isPresent() && !isFailover && !(result instanceof PlanResult.Refused)) {
            throw new CommandExitException(ExitCode.REFUSED, refusal.get());
        }
        refusal.ifPresent(text -> console.say("Warning: " + text));
    }

    private PlanResult mentionVersionDifference(PlanResult result, LiveTopology topology, PlanInput input) {
        if (result instanceof PlanResult.Refused) {
            return result;
        }
        Optional<String> advice = topology.findVersionAdvice(input.snapshot(), commandArguments());
        if (advice.isPresent() && result instanceof PlanResult.NothingToDo) {
            return new PlanResult.NothingToDo(
                    "Configurations and streams match the topology. Only the nats-server version differs. "
                            + advice.get());
        }
        advice.ifPresent(text -> console.say("This plan does not change the nats-server version. " + text));
        return result;
    }

    /** Writes a plan without steps, so that a pipeline never applies the file of an earlier run. */
    private ExitCode reportNothingToDo(PlanResult.NothingToDo nothing, PlanInput input) throws IOException {
        console.say("No changes. " + nothing.why());
        if (request.output() != null && !request.isAppliedNext()) {
            write(codec.encode(Plan.empty(input, nothing.why()))).ifPresent(this::reportPreviousPlan);
        }
        return ExitCode.OK;
    }

    /** Prints why there is no plan, and returns the exit code. */
    public ExitCode reportRefusal(PlanResult.Refused refused) {
        for (Refusal refusal : refused.reasons()) {
            LOG.debug("Refused for {}", refusal.reason());
            String remedy = refusal.suggestedRemedy().render(commandArguments());

            console.printError(PlanRefusalText.render(refusal.problem(), remedy));
        }
        boolean lacksHost =
                refused.reasons().stream().allMatch(refusal -> refusal.reason() == Refusal.Reason.HOST_UNREACHABLE);
        return lacksHost ? ExitCode.UNREACHABLE : ExitCode.REFUSED;
    }

    private void mentionManualSteps(List<Plan> plans, Lifecycle lifecycle) {
        Set<Capability> capabilities = Capability.declaredBy(lifecycle);
        List<StepId> manual = plans.stream()
                .flatMap(plan -> plan.steps().stream())
                .filter(step -> !capabilities.containsAll(Capability.requiredBy(step.action())))
                .map(Step::id)
                .toList();
        if (!manual.isEmpty()) {
            console.say(Messages.format("Manual steps, which the topology's `lifecycle` cannot perform: %s.", manual));
        }
    }

    private void mentionEmptyStores(List<Plan> plans, Lifecycle lifecycle) {
        List<ServerName> servers = plans.stream()
                .filter(plan -> !plan.allows(ApprovalLimits.Allowance.CONFIRMED_EMPTY_STORES))
                .flatMap(plan -> plan.steps().stream().map(Step::action))
                .filter(action -> Capability.needsEmptyStoreConfirmation(action, lifecycle))
                .flatMap(action -> Stream.ofNullable(action.startedServer()))
                .distinct()
                .toList();
        if (!servers.isEmpty()) {
            console.say(Messages.format("""
                    `lifecycle` has no `set_aside` command, so check that %s [starts|start] with an empty store. Without a
                    terminal, `apply` then needs `--stores-empty`.""", servers));
        }
    }

    private ExitCode reportPlan(Plan plan, LiveTopology topology) throws IOException {
        PlanCodec.Encoded encoded = codec.encode(plan);
        ExitCode success = request.detailedExitCode() ? ExitCode.DIFFERENT : ExitCode.OK;
        if (request.output() == null && console.terminal().out()) {
            printSummary(new PlanView(plan, encoded.id(), ""));
            console.say(NOT_SAVED);
            return success;
        }
        Optional<PlanFileHistory.PreviousPlan> previous = write(encoded);
        Path file = outputFile();
        if (request.isAppliedNext()) {
            previous.ifPresent(this::reportPreviousPlan);
            printSummary(new PlanView(plan, encoded.id(), ""));
            return ExitCode.DIFFERENT;
        }
        if (file == null) {
            console.say(PlanSummary.headline(plan) + " ID: " + Plan.shortId(encoded.id()));
        } else {
            printSummary(new PlanView(plan, encoded.id(), file.toString()));
            mentionTopologyOption(plan.topology(), file);
        }
        mentionNeeds(List.of(plan), List.of(), topology);
        previous.ifPresent(this::reportPreviousPlan);
        return success;
    }

    private void mentionNeeds(List<Plan> plans, List<StreamReplacement> replacements, LiveTopology topology) {
        if (topology.localCluster().isEmpty()) {
            mentionManualSteps(plans, topology.topology().source().lifecycle());
            mentionEmptyStores(plans, topology.topology().source().lifecycle());
            console.say(RequiredCredentials.describe(plans, replacements, topology.topology()));
        }
    }

    private ExitCode reportStages(StagedPlan plan, LiveTopology topology) {
        ExitCode code = reportStages(plan);
        if (!request.isAppliedNext()) {
            mentionNeeds(plan.plans(), plan.replacements(), topology);
        }
        return code;
    }

    /** Writes and shows a plan that has at least one stage. */
    public ExitCode reportStages(StagedPlan plan) {
        PlanCodec.Encoded encoded = StagedPlanCodec.encode(plan);
        String file = request.output();
        if (file == null && console.terminal().out()) {
            printSummary(new StagedPlanView(plan, encoded.id(), ""));
            console.say(NOT_SAVED);
        } else if (file == null || file.equals(STANDARD_STREAM)) {
            save(encoded);
            console.say(Messages.escapeControls(plan.title()) + ". ID: " + Plan.shortId(encoded.id()));
        } else {
            save(encoded);
            printSummary(new StagedPlanView(plan, encoded.id(), request.isAppliedNext() ? "" : file));
            mentionTopologyOption(plan.topology(), Path.of(file));
        }
        return request.detailedExitCode() ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    private void printSummary(StagedPlanView view) {
        console.print(TextStagedPlan.render(view, console.screen(), TextPlan.StepDetail.COUNT));
    }

    private void printSummary(PlanView view) {
        console.print(TextPlan.render(view, console.screen(), TextPlan.StepDetail.COUNT));
    }

    private void mentionTopologyOption(Plan.Source source, Path file) {
        boolean findsTopology =
                PlanFile.topologyCandidates(source, file.toString()).stream().anyMatch(Files::isRegularFile);
        if (!findsTopology && !request.file().equals(STANDARD_STREAM)) {
            console.say("`apply` also needs `--topology " + DisplayedArgument.quote(request.file()) + "`.");
        }
    }

    /** Writes an encoded plan of any kind where the request says, and tells what became of the previous one. */
    public void save(PlanCodec.Encoded plan) {
        try {
            write(plan).ifPresent(this::reportPreviousPlan);
        } catch (IOException e) {
            throw CommandExitException.cannotWrite(request.output(), e);
        }
    }

    private void reportPreviousPlan(PlanFileHistory.PreviousPlan previous) {
        String plan = "plan " + Plan.shortId(previous.id());
        String journal = "`" + Messages.sanitizeSentence(previous.journalFile()) + "`";
        String keptPlan = previous.planFile();
        String kept = keptPlan == null
                ? "Its journal is " + journal + "."
                : "It is kept as `" + Messages.sanitizeSentence(keptPlan) + "`, with the journal " + journal + ".";
        console.say(
                switch (previous.state()) {
                    case FINISHED -> "Note: replaced " + plan + ", which was applied. " + kept;
                    case NOT_STARTED ->
                        "Note: replaced " + plan + ", which made no changes. The next apply archives its journal "
                                + journal + ".";
                    case UNFINISHED_AND_IDENTICAL ->
                        "Note: an apply of this plan has not finished. `apply` resumes it from " + journal + ".";
                    case UNFINISHED ->
                        "Warning: replaced " + plan + ", which is only partly applied.\n  " + kept + "\n  "
                                + adviseOnUnfinishedPlan(previous);
                });
    }

    private String adviseOnUnfinishedPlan(PlanFileHistory.PreviousPlan previous) {
        String advice = "The new plan starts from the current state of the cluster, so apply only one of the two.";
        String keptPlan = previous.planFile();
        if (keptPlan == null) {
            return advice;
        }
        Path savedTopology = JournalFile.topologyCopyPath(String.valueOf(request.output()));
        String topologyOption = Files.isRegularFile(savedTopology)
                ? " --topology " + DisplayedArgument.quote(savedTopology.toString())
                : "";
        return advice + " To finish the previous plan instead:\n      stretchc apply "
                + DisplayedArgument.quote(keptPlan)
                + " --journal " + DisplayedArgument.quote(previous.journalFile()) + topologyOption
                + request.connection().toArguments();
    }

    /**
     * Writes the plan. The previous plan and its journal are set aside only when the new plan is complete on disk.
     *
     * @return the plan that was replaced, if it has a journal
     */
    private Optional<PlanFileHistory.PreviousPlan> write(PlanCodec.Encoded plan) throws IOException {
        Path file = outputFile();
        if (file == null) {
            console.out().write(plan.yaml());
            console.out().flush();
            return Optional.empty();
        }
        Path temporary = AtomicFile.createTemporary(AtomicFile.temporaryDirectoryFor(file), "plan");
        try {
            Files.writeString(temporary, plan.yaml());
            Optional<PlanFileHistory.PreviousPlan> previous = PlanFileHistory.preserve(file.toString(), plan.id());
            AtomicFile.move(temporary, file);
            isFileWritten = true;
            return previous;
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Returns the file to write the plan to; null for standard output. */
    private @Nullable Path outputFile() throws IOException {
        String output = request.output();
        if (output == null || output.equals(STANDARD_STREAM)) {
            return null;
        }
        try {
            return Path.of(output);
        } catch (InvalidPathException e) {
            throw new IOException("not a path", e);
        }
    }

    /** Returns what every suggested command ends with: the topology file and the connection options. */
    private String commandArguments() {
        return DisplayedArgument.quote(request.file()) + request.connection().toArguments();
    }
}
