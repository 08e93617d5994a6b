package io.stretchc.cluster.status.checks;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs all health checks on a snapshot. {@code status}, {@code verify}, the metrics and the end of each plan share this
 * one list of checks, and differ only in how they present the results; see the package documentation.
 *
 * <p>To add a check:
 *
 * <ol>
 *   <li>Write a static method in the {@code *Checks} class for its subject, and add it to {@link #CLUSTER_CHECKS} or
 *       {@link #STREAM_CHECKS}. Ask {@link MembershipView} whether a member is reachable or current; the flags that
 *       leaders report are stale for minutes after a crash. If the snapshot lacks a value, add it to the records in
 *       {@code cluster.snapshot}, read it in {@code cluster.observe}, and describe it in {@code snapshot.schema.json}.
 *   <li>Report to {@link FindingCollector} with a {@link ProblemKind}. A new kind needs a wire name, a position in the
 *       order of severity, and an entry in {@code status.schema.json}.
 *   <li>Pass the {@link Invariant} that is violated, or null for a warning. A new invariant needs a page in {@code
 *       src/docs/codes}: a line {@code # CODE: title}, a line {@code verify}, the explanation, and last a line {@code
 *       What to do} with the remedy, all within 90 columns. Its category decides whether {@linkplain
 *       Invariant#isEstablishedByPlans plans must establish it}. If no plan repairs it, choose {@code ENVIRONMENT}
 *       (IV4xx), even for streams or consumers. Also review {@link Invariant#isRequiredForHealth}, {@link
 *       Invariant#canBeTransient} and {@link Expectation}.
 *   <li>Unknown is never yes. {@link Coverage} lets an invariant pass only with the replies that its checks read. If
 *       a check reads another one, report its absence with {@link FindingCollector#addUnknown}, and what it can never
 *       cover with {@link FindingCollector#addNotChecked}. The tests with {@code ReplyWithholding} withhold each reply.
 *   <li>Add a case to {@code HealthChecksTest}, and for a new invariant to {@code StatusAgreesWithVerifyTest}.
 *   <li>Run {@code ScriptTest} with {@code -Dgolden=write}, and review the new output of {@code verify}, {@code status}
 *       and {@code explain}. A new kind is also a label of the metrics; if it needs an alert, add a rule to {@code
 *       alerts.yaml} and a case to {@code AlertsIT}.
 * </ol>
 */
public final class HealthChecks {
    private interface ClusterCheck {
        void run(CheckContext context, FindingCollector findings);
    }

    private interface StreamCheck {
        void run(CheckContext context, StreamState stream, FindingCollector findings);
    }

    /** Run once for each snapshot. */
    private static final List<ClusterCheck> CLUSTER_CHECKS = List.of(
            MetaChecks::checkMetaGroup,
            ServerChecks::checkPresence,
            ServerChecks::checkVersions,
            ServerChecks::checkTags,
            ServerChecks::checkConfigurations,
            ServerChecks::checkStorage,
            AccountChecks::checkUsable,
            AccountChecks::checkExpiry,
            LimitChecks::checkLimits,
            ServerHealthChecks::checkHealth,
            LoadFailures::check,
            ServerChecks::checkRaftGroupCount,
            LinkChecks::checkRoutes,
            LinkChecks::checkGateways,
            LinkChecks::checkLeafNodes,
            CertificateChecks::checkExpiry,
            ConsumerReturnChecks::listUndecided,
            ReplicaChecks::listUncomparedGaps,
            StreamChecks::checkDeclaredStreamsExist);

    /**
     * Run for each stream that can be checked. {@link #runChecks} adds the baseline comparisons, and the advice on
     * spreading replicas, which a degrading problem suppresses.
     */
    private static final List<StreamCheck> STREAM_CHECKS = List.of(
            StreamChecks::checkListed,
            StreamChecks::checkLeader,
            StreamChecks::checkReplicaCount,
            StreamChecks::checkFormerMembers,
            StreamChecks::checkUnreachableReplicas,
            StreamChecks::checkLaggingReplicas,
            StreamChecks::checkApiLevels,
            StreamChecks::checkLimits,
            ThresholdChecks::checkThresholds,
            ReplicaChecks::checkReplicasMatch,
            FlowChecks::checkOrigins,
            FlowChecks::checkWorkQueue,
            ExpiryChecks::checkOverdueMessages,
            InterestCleanup::noteFinishedStream,
            ConsumerChecks::checkConsumers,
            ConsumerProgressChecks::checkProgress,
            ConsumerReturnChecks::checkReturned,
            PlacementChecks::checkConfiguration,
            PlacementChecks::checkPlacement,
            PlacementChecks::checkUniqueTags,
            PlacementChecks::checkLeaderSite);

    private HealthChecks() {}

    /** Returns the problems, the most severe first. */
    public static List<Problem> findProblems(CheckContext context) {
        return runChecks(context).problems().stream().distinct().sorted().toList();
    }

    /**
     * Returns at least one finding for each invariant, violations first. Invariants that compare snapshots are included
     * only if the context has a baseline.
     */
    public static List<Finding> evaluateInvariants(CheckContext context) {
        FindingCollector reported = runChecks(context);
        var findings = new ArrayList<>(reported.findings());
        for (Invariant invariant : Invariant.values()) {
            boolean isApplicable = !invariant.needsHosts()
                    && !invariant.needsBothSites()
                    && (!invariant.needsBaseline() || context.baseline() != null);
            if (isApplicable && reported.findings().stream().noneMatch(f -> f.invariant() == invariant)) {
                findings.add(concludeWithoutFinding(context, invariant, reported));
            }
        }
        return findings.stream().sorted().toList();
    }

    private static Finding concludeWithoutFinding(
            CheckContext context, Invariant invariant, FindingCollector reported) {
        var coverage = new Coverage(context);
        Optional<String> lack = coverage.evidenceFor(invariant).unknownReason();
        if (lack.isPresent()) {
            var unknown = new Finding(invariant, "cluster", Verdict.UNKNOWN, lack.get() + ".");
            return coverage.hasRepliesFor(invariant) ? unknown.asInconclusive() : unknown;
        }
        String checked = Messages.formatCount(context.membership().responding().size(), "server") + " and "
                + Messages.formatCount(context.snapshot().streams().size(), "stream") + " checked.";
        List<String> notChecked = Stream.concat(
                        coverage.describeNotChecked(invariant).stream(),
                        reported.notChecked().getOrDefault(invariant, List.of()).stream())
                .distinct()
                .toList();
        return new Finding(
                invariant,
                Finding.Subject.of("cluster"),
                Verdict.HOLDS,
                checked,
                null,
                notChecked,
                /* isInconclusive= */ false);
    }

    /** Returns whether the snapshot shows something that is a violation if a second one shows the stream to be idle. */
    public static boolean needsSecondSnapshot(ResolvedTopology topology, ClusterSnapshot snapshot) {
        var context = new CheckContext(topology, snapshot, null, null, ConfigComparison.UNKNOWN);
        return !findUnconfirmed(context).isEmpty();
    }

    /** Describes a reply of the running servers that a comparison with the topology needs, and that did not arrive. */
    public static Optional<String> findMissingReply(ResolvedTopology topology, ClusterSnapshot snapshot) {
        var context = new CheckContext(topology, snapshot, null, null, ConfigComparison.UNKNOWN);
        return new Coverage(context).ofRepliesNeededForComparison().unknownReason();
    }

    /** Returns the unknown verdicts that further snapshots can decide. */
    static List<Finding> findUnconfirmed(CheckContext context) {
        return runChecks(context).unconfirmed();
    }

    /** Returns whether a single snapshot shows a violation that a plan can repair. */
    public static boolean needsPlan(ResolvedTopology topology, ClusterSnapshot snapshot) {
        return evaluateInvariants(new CheckContext(topology, snapshot, null, null, ConfigComparison.UNKNOWN)).stream()
                .anyMatch(f -> f.verdict() == Verdict.BROKEN && f.invariant().isEstablishedByPlans());
    }

    private static FindingCollector runChecks(CheckContext context) {
        var findings = new FindingCollector(context);
        CLUSTER_CHECKS.forEach(check -> check.run(context, findings));
        for (StreamState stream : context.snapshot().streams()) {
            if (AccountChecks.explains(context.snapshot(), stream)) {
                continue;
            }
            int problemsBefore = findings.problems().size();
            if (StreamChecks.canRunStreamChecks(context, stream)) {
                STREAM_CHECKS.forEach(check -> check.run(context, stream, findings));
            } else {
                StreamChecks.reportUnobserved(context, stream, findings);
            }
            // Advice on spreading replicas would distract from a problem that needs attention first.
            if (findings.problems().subList(problemsBefore, findings.problems().size()).stream()
                    .allMatch(problem -> problem.kind().isNonDegrading())) {
                PlacementChecks.checkSiteSpread(context, stream, findings);
                PlacementChecks.checkSiteQuorum(context, stream, findings);
            }
        }
        if (context.baseline() != null) {
            ServerChecks.compareWithBaseline(context, findings);
            ReplicaChecks.compareWithBaseline(context, findings);
        }
        return findings;
    }
}
