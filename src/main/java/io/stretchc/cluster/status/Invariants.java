package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Messages;
import java.util.ArrayList;
import java.util.List;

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
 *   <li>Report to {@link Findings} with a {@link ProblemKind}. A new kind needs a wire name, a position in the order of
 *       severity, and an entry in {@code status.schema.json}.
 *   <li>Pass the {@link Invariant} that is violated, or null for a warning. A new invariant needs a page in {@code
 *       src/docs/codes}, whose last section is the remedy. Its category decides whether plans must establish it; also
 *       review {@link Invariant#moving} and {@link Expectation}.
 *   <li>Add a case to {@code InvariantsTest}.
 * </ol>
 */
public final class Invariants {
    private interface ClusterCheck {
        void run(CheckContext context, Findings findings);
    }

    private interface StreamCheck {
        void run(CheckContext context, StreamState stream, Findings findings);
    }

    /** Run once for each snapshot. */
    private static final List<ClusterCheck> CLUSTER_CHECKS = List.of(
            MetaChecks::judge,
            ServerChecks::present,
            ServerChecks::versions,
            ServerChecks::tags,
            ServerChecks::configurations,
            ServerChecks::storage,
            ServerChecks::accounts,
            ServerChecks::groups,
            LinkChecks::routes,
            LinkChecks::checkGateways,
            LinkChecks::checkLeafNodes,
            LinkChecks::certificates,
            StreamChecks::declared);

    /** Run for each stream that has a replica on a reachable server. */
    private static final List<StreamCheck> STREAM_CHECKS = List.of(
            StreamChecks::checkListed,
            StreamChecks::led,
            StreamChecks::whole,
            StreamChecks::checkFormerMembers,
            StreamChecks::checkUnreachableReplicas,
            StreamChecks::checkLaggingReplicas,
            StreamChecks::checkApiLevels,
            StreamChecks::limits,
            ThresholdChecks::checkThresholds,
            CopyChecks::alike,
            CopyChecks::origins,
            CopyChecks::beyond,
            ConsumerChecks::intact,
            PlacementChecks::declared,
            PlacementChecks::placed,
            PlacementChecks::apart,
            PlacementChecks::home);

    private Invariants() {}

    /** Returns the problems, the most severe first. */
    public static List<Problem> troubles(CheckContext context) {
        return runChecks(context).troubles().stream().distinct().sorted().toList();
    }

    /**
     * Returns at least one finding for each invariant, violations first. Invariants that compare snapshots are included
     * only if the context has a baseline.
     */
    public static List<Finding> judge(CheckContext context) {
        Findings reported = runChecks(context);
        var findings = new ArrayList<>(reported.findings());
        boolean hasUnobservedStreams =
                reported.troubles().stream().anyMatch(p -> p.reason().unclear());
        String checked = Messages.count(context.who().answering().size(), "server") + " and "
                + Messages.count(context.now().streams().size(), "stream") + " checked.";
        for (Invariant invariant : Invariant.values()) {
            boolean isApplicable = !invariant.overTime() || context.since() != null;
            if (!isApplicable || reported.findings().stream().anyMatch(f -> f.invariant() == invariant)) {
                continue;
            }
            if (hasUnobservedStreams && invariant.ofStreams()) {
                findings.add(new Finding(
                        invariant, "cluster", Verdict.UNKNOWN, context.notTold() + "not every stream was seen."));
            } else {
                findings.add(new Finding(invariant, "cluster", Verdict.HOLDS, checked));
            }
        }
        return findings.stream().sorted().toList();
    }

    /** Returns whether a single snapshot shows a violation that a plan can repair. */
    public static boolean needPlan(ResolvedTopology topology, ClusterSnapshot snapshot) {
        return judge(new CheckContext(topology, snapshot, null, null, Configurations.UNKNOWN)).stream()
                .anyMatch(f -> f.verdict() == Verdict.BROKEN && f.invariant().planned());
    }

    private static Findings runChecks(CheckContext context) {
        var findings = new Findings(context);
        CLUSTER_CHECKS.forEach(check -> check.run(context, findings));
        for (StreamState stream : context.now().streams()) {
            int problemsBefore = findings.troubles().size();
            if (StreamChecks.isObserved(context, stream)) {
                STREAM_CHECKS.forEach(check -> check.run(context, stream, findings));
            } else {
                StreamChecks.reportUnobserved(context, stream, findings);
            }
            // Advice on spreading replicas would distract from any other problem of the stream.
            if (findings.troubles().size() == problemsBefore) {
                PlacementChecks.spread(context, stream, findings);
            }
        }
        if (context.since() != null) {
            ServerChecks.since(context, findings);
            CopyChecks.since(context, findings);
        }
        return findings;
    }
}
