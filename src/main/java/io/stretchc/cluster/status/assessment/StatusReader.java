package io.stretchc.cluster.status.assessment;

import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.DisplayedGaps;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.SiteLink;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.checks.CertificateChecks;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.cluster.status.checks.IntendedState;
import io.stretchc.cluster.status.membership.OfflineClusters;
import io.stretchc.cluster.status.partition.SplitBrain;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.cluster.status.report.AccountStatus;
import io.stretchc.cluster.status.report.ClusterState;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.cluster.status.report.CopyStatus;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.cluster.status.report.MetaStatus;
import io.stretchc.cluster.status.report.Overview;
import io.stretchc.cluster.status.report.ServerStatus;
import io.stretchc.cluster.status.report.SiteOverview;
import io.stretchc.cluster.status.report.SiteStatus;
import io.stretchc.cluster.status.report.StatusInputs;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the {@link ClusterStatus} of a topology's main cluster from the problems that {@link HealthChecks} finds. */
public final class StatusReader {
    /** Problems that the overview already shows, and that are not repeated as warnings. */
    private static final Set<ProblemKind> SHOWN_ELSEWHERE = EnumSet.of(
            ProblemKind.META_LEADERLESS,
            ProblemKind.SERVER_UNREACHABLE,
            ProblemKind.JETSTREAM_OFF,
            ProblemKind.STANDBY_RUNNING,
            ProblemKind.QUORUM_LOWERED,
            ProblemKind.DRAINED);

    private StatusReader() {}

    /**
     * Builds the status from a single snapshot.
     *
     * @param baseline a baseline snapshot with which to compare the streams; null for none
     * @param commandSuffix the topology and connection options as typed, with which each suggested command ends
     * @param recommended the steps that the planner recommends, which come first
     */
    public static ClusterStatus read(
            ResolvedTopology topology,
            ClusterSnapshot snapshot,
            @Nullable ClusterSnapshot baseline,
            String commandSuffix,
            List<NextStep> recommended) {
        return read(topology, Survey.of(topology, snapshot), baseline, commandSuffix, Guidance.of(recommended));
    }

    /** Builds the status of a cluster that may be partitioned. In a split-brain, the only next step is to end it. */
    public static ClusterStatus read(
            ResolvedTopology topology,
            Survey survey,
            @Nullable ClusterSnapshot baseline,
            String commandSuffix,
            Guidance guidance) {
        StatusInputs inputs = collectInputs(topology, survey, baseline, guidance);
        CheckContext context = inputs.context();
        var assessment = new HealthAssessment(inputs);
        ClusterState state = assessment.state();
        Overview overview = overviewOf(inputs, assessment.health(), guidance);
        long undeclared = context.snapshot().streams().stream()
                .filter(s -> context.declaredStreams().find(s).isEmpty() && !SiteLink.isGuard(context.snapshot(), s))
                .count();
        return new ClusterStatus(
                context.declaredCluster().name(),
                state,
                inputs.splitBrain() == null ? state.title() + ": " + overview.cause() : overview.cause(),
                inputs.meta(),
                inputs.sites(),
                inputs.servers(),
                inputs.streamCount(),
                (int) undeclared,
                inputs.problems().stream()
                        .filter(t -> !t.kind().isClusterScoped())
                        .toList(),
                inputs.problems().stream()
                        .filter(t -> t.kind().isClusterScoped())
                        .toList(),
                Stream.concat(describeSuperCluster(inputs, survey), collectWarnings(inputs).stream())
                        .toList(),
                collectNextSteps(inputs, survey, commandSuffix, guidance),
                inputs.splitBrain(),
                AccountStatus.of(context),
                CopyStatus.of(context.snapshot()),
                overview,
                StoreInventory.NONE);
    }

    /**
     * Returns those of the findings of {@code verify} that {@code status} lists as expected until the failback.
     *
     * @param removedServers as in {@link Guidance}
     */
    public static Set<Finding> findExpected(
            CheckContext context, List<Finding> findings, List<ServerName> removedServers) {
        return IntendedState.of(context, removedServers).findExplained(findings);
    }

    /**
     * Returns the servers that the cluster has failed over from.
     *
     * @param removedServers as in {@link Guidance}
     */
    public static List<ServerName> findLostServers(CheckContext context, List<ServerName> removedServers) {
        return IntendedState.of(context, removedServers).lost();
    }

    private static StatusInputs collectInputs(
            ResolvedTopology topology, Survey survey, @Nullable ClusterSnapshot baseline, Guidance guidance) {
        var context = new CheckContext(
                        topology, survey.snapshot(), survey.previous(), baseline, ConfigComparison.UNKNOWN)
                .withDefects(survey.defects());
        List<Problem> problems = HealthChecks.findProblems(context);
        List<ServerStatus> servers = serverStatuses(context);
        IntendedState intended = IntendedState.of(context, guidance.removedServers());
        List<Problem> unintended =
                problems.stream().filter(problem -> !intended.explains(problem)).toList();
        return new StatusInputs(
                context,
                MetaStatus.of(context, problems),
                topology.source().sites().stream()
                        .map(s -> siteStatus(context, s))
                        .toList(),
                servers,
                problems,
                HealthChecks.evaluateInvariants(context).stream()
                        .filter(finding -> finding.verdict() == Verdict.BROKEN)
                        .toList(),
                intended,
                new StreamStatusReader(context).read(unintended),
                describeDuplicates(context),
                survey.splitBrain().orElse(null));
    }

    private static Overview overviewOf(StatusInputs inputs, Health health, Guidance guidance) {
        boolean onlyNeedsEdit =
                health == Health.HEALTHY && !guidance.topologyEdits().isEmpty();
        return new Overview(
                health,
                CauseText.of(inputs) + (onlyNeedsEdit ? "; the topology file needs an update" : ""),
                new ImpactText(inputs).describe(),
                inputs.sites().stream()
                        .map(site -> SiteOverview.of(site.name(), inputs))
                        .toList(),
                inputs.streams(),
                inputs.intended().describe(inputs.problems()));
    }

    private static List<NextStep> collectNextSteps(
            StatusInputs inputs, Survey survey, String commandSuffix, Guidance guidance) {
        var next = new ArrayList<NextStep>();
        survey.describeUnqueried().ifPresent(caveat -> next.add(NextStep.manual(caveat)));
        SplitBrain split = inputs.splitBrain();
        if (split != null) {
            next.add(NextStep.run(
                    NextStep.Kind.CHECK_AGAIN,
                    split.advice() + " To confirm that they have stopped, run:",
                    Stretchc.status(),
                    commandSuffix));
            return next;
        }
        // The planner takes streams without a Raft group for under-replicated, and would advise waiting for them.
        if (!inputs.hasProblem(ProblemKind.NO_RAFT_GROUP)
                || !inputs.membership().unreachable().isEmpty()) {
            next.addAll(guidance.steps());
        }
        survey.defects().forEach(defect -> defect.nextStep().ifPresent(next::add));
        new ManualActionAdvisor(inputs, commandSuffix, next).addSteps();
        if (guidance.steps().isEmpty() || inputs.hasNoDegradingProblem()) {
            ConfinedStreams.of(inputs).nextStep(commandSuffix).ifPresent(next::add);
        }
        guidance.topologyEdits().forEach(edit -> next.add(NextStep.manual(edit)));
        if (next.isEmpty()) {
            next.add(NextStep.run(
                    NextStep.Kind.VERIFY,
                    "No action is needed. To list every check, run:",
                    Stretchc.VERIFY,
                    commandSuffix));
        }
        return next;
    }

    /** Describes the newest process of each duplicated name. Its host is known if tags show which is the stand-in. */
    private static List<String> describeDuplicates(CheckContext context) {
        var descriptions = new ArrayList<String>();
        for (ServerName name : context.census().duplicates()) {
            List<ServerState> processes = context.snapshot().servers().stream()
                    .filter(s -> s.name().equals(name) && s.live().started() != null)
                    .sorted(Comparator.comparing(s -> String.valueOf(s.live().started())))
                    .toList();
            if (processes.size() > 1) {
                ServerState newest = processes.get(processes.size() - 1);
                Optional<ServerModel> declaration = context.membership().declarationOf(newest);
                boolean isHostKnown = declaration.isPresent()
                        && !declaration.equals(context.membership().declarationOf(processes.get(0)));
                String host =
                        isHostKnown ? " at " + Messages.quote(declaration.get().host()) : "";
                String started = String.valueOf(newest.live().started()).replaceFirst("[.][0-9]+", "");
                descriptions.add(Messages.quote(name) + host + " (started " + started + ")");
            }
        }
        return descriptions;
    }

    private static SiteStatus siteStatus(CheckContext context, Site site) {
        List<ServerName> expected = ServerModel.names(context.declaredCluster().serversIn(site.name()));
        long reachable = context.membership().responding().stream()
                .filter(s -> expected.contains(s.name())
                        && context.membership().isDeclaredAs(s, m -> m.role() == Role.SERVER))
                .count();
        long standbys = context.membership().runningStandbys().stream()
                .filter(s ->
                        context.membership().isDeclaredAs(s, m -> site.name().equals(m.site())))
                .count();
        long partitioned =
                expected.stream().filter(n -> isPartitioned(context, n)).count();
        return new SiteStatus(
                site.name(),
                expected.size(),
                (int) reachable,
                (int) standbys,
                (int) partitioned,
                site.preferredLeader());
    }

    /** Returns whether a server runs behind a partition, even while a stand-in responds under its name. */
    private static boolean isPartitioned(CheckContext context, ServerName name) {
        return context.census().partitioned().contains(name)
                || (context.census().duplicates().contains(name)
                        && context.snapshot().ownClusterServers().stream()
                                .anyMatch(s -> s.name().equals(name) && s.isGreetingOnly()));
    }

    /** Returns the declared servers, then undeclared ones. A stand-in appears in the row of the server it replaces. */
    private static List<ServerStatus> serverStatuses(CheckContext context) {
        Stream<ServerStatus> declared = context.declaredCluster().servers().stream()
                .sorted(Comparator.comparing(ServerModel::name))
                .map(m -> serverStatus(
                        context,
                        m.name(),
                        m,
                        context.membership().server(m.name()).orElse(null)));
        Stream<ServerStatus> others = context.membership().responding().stream()
                .filter(s -> context.declaredCluster().server(s.name()).isEmpty())
                .map(s -> serverStatus(context, s.name(), null, s));
        return Stream.concat(declared, others).toList();
    }

    private static ServerStatus serverStatus(
            CheckContext context, ServerName name, @Nullable ServerModel declared, @Nullable ServerState observed) {
        ServerModel model = observed == null
                ? declared
                : context.membership().declarationOf(observed).orElse(null);
        MetaGroup meta = context.snapshot().meta();
        List<StreamState> streams = context.snapshot().streams();
        return new ServerStatus(
                name,
                model == null ? null : model.role(),
                model == null ? null : model.site(),
                observed != null,
                isPartitioned(context, name),
                context.membership().partiallyObserved().contains(name),
                observed == null ? null : observed.version(),
                observed == null ? null : observed.jetstream(),
                meta.live().claims().contains(name),
                meta.members().isEmpty() ? null : meta.hasMember(name),
                (int) streams.stream()
                        .filter(s -> s.replicaOn(name).isPresent())
                        .count(),
                (int) streams.stream()
                        .filter(s -> name.equals(s.live().leader()))
                        .count(),
                observed == null ? List.of() : context.membership().missingTags(observed),
                observed == null ? List.of() : context.membership().extraTags(observed),
                observed);
    }

    private static Stream<String> describeSuperCluster(StatusInputs inputs, Survey survey) {
        ClusterSnapshot snapshot = inputs.context().snapshot();
        Stream<String> parked = snapshot.streams().stream()
                .filter(stream -> OfflineClusters.isParked(snapshot, stream))
                .map(stream -> Messages.format("""
                        Stream `%s` is parked since a failover, and can have messages that its replacement lacks. When you
                        have read them, declare it with `state: absent`. To give its name back to the replacement, declare it
                        with `renamed_from`.""", StreamPath.of(stream.account(), stream.name())));
        return inputs.splitBrain() == null ? Stream.concat(survey.describeWritableClusters().stream(), parked) : parked;
    }

    private static List<String> collectWarnings(StatusInputs inputs) {
        CheckContext context = inputs.context();
        Stream<String> clusterProblems = inputs.problems().stream()
                .filter(problem -> !inputs.intended().explains(problem))
                .filter(t -> t.kind().isClusterScoped() && !SHOWN_ELSEWHERE.contains(t.kind()))
                .map(Problem::text);
        List<Gap> gaps = context.snapshot().gaps().stream()
                .filter(g -> !isShownInTables(context, g))
                .toList();
        return Stream.of(
                        clusterProblems,
                        ConfinedStreams.of(inputs).warning().stream(),
                        CertificateChecks.describeUnknownExpiry(context).stream()
                                .map(text -> text + " `stretchc verify` also connects to the ports."),
                        CopyStatus.describeUnconfirmed(CopyStatus.of(context.snapshot())).stream(),
                        DisplayedGaps.describe(context.snapshot(), gaps).stream()
                                .map(g -> "Incomplete data for " + g))
                .flatMap(lines -> lines)
                .toList();
    }

    /** Returns whether a gap is about a server that the tables show as unreachable, or that has been replaced. */
    private static boolean isShownInTables(CheckContext context, Gap gap) {
        Stream<ServerName> former = context.topology().source().sites().stream()
                .flatMap(s -> s.servers().stream())
                .map(s -> new ServerName(s.name().text()))
                .filter(n -> context.declaredCluster().server(n).isEmpty());
        return Stream.concat(context.membership().unreachable().stream(), former)
                .anyMatch(gap::isAboutServer);
    }
}
