package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV101;
import static io.stretchc.cluster.status.Invariant.IV103;
import static io.stretchc.cluster.status.Invariant.IV104;
import static io.stretchc.cluster.status.Invariant.IV105;
import static io.stretchc.cluster.status.Invariant.IV107;
import static io.stretchc.cluster.status.Invariant.IV109;
import static io.stretchc.cluster.status.Invariant.IV202;
import static io.stretchc.cluster.status.Invariant.IV203;
import static io.stretchc.cluster.status.Invariant.IV204;
import static io.stretchc.cluster.status.Invariant.IV205;
import static io.stretchc.cluster.status.Invariant.IV206;
import static io.stretchc.cluster.status.Invariant.IV207;
import static io.stretchc.cluster.status.Invariant.IV208;
import static io.stretchc.cluster.status.Invariant.IV209;
import static io.stretchc.cluster.status.Invariant.IV210;
import static io.stretchc.cluster.status.Invariant.IV212;

import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.language.topology.ServerName;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state in which a plan leaves a cluster, as the set of invariants that must then hold. */
@SuppressWarnings("ImmutableEnumChecker") // the sets are never changed
public enum Expectation {
    /** Every server runs, and streams and leaders are where the topology prefers them. */
    FULLY_CONVERGED(Invariant::isEstablishedByPlans),
    /** Like {@link #FULLY_CONVERGED}, and the new meta group includes the clusters behind the gateways. */
    DEPLOYED(Invariant::isEstablishedByPlans),
    /** Lost servers are back, and streams have left their fallbacks. Edits of the topology are left to the next plan. */
    FAILED_BACK(i -> i.isEstablishedByPlans() && i != IV107 && i != IV109),
    /** Every server runs the new version. Streams and tags are unchanged, so a drained site stays drained. */
    UPGRADED(EnumSet.of(IV101, IV103, IV104, IV105, IV202, IV203, IV204, IV206, IV209, IV210, IV212)::contains),
    /**
     * One stage of a change is done: all groups are fully replicated, but servers and streams may still be as before.
     */
    CHANGING(EnumSet.of(IV101, IV103, IV104, IV202, IV203, IV204, IV209, IV210, IV212)::contains),
    /** Every server runs, and streams have their declared placement; leaders may be anywhere. */
    LEADERS_ANYWHERE(i -> i.isEstablishedByPlans() && i != IV208),
    /** Every server runs, and leaders are in their preferred sites; streams may still be where a plan moved them. */
    STREAMS_ANYWHERE(i -> i.isEstablishedByPlans() && i != IV205 && i != IV207),
    /** Servers of a super-cluster are back with their stores. The changes that they missed are left to the next plan. */
    RETURNED_TO_SUPER_CLUSTER(i ->
            i.isEstablishedByPlans() && !EnumSet.of(IV107, IV109, IV205, IV207).contains(i)),
    /** A site is permanently lost, and its peers are removed. */
    SITE_REMOVED(EnumSet.of(IV101, IV103, IV104, IV105, IV202, IV203, IV204, IV206, IV209, IV210)::contains),
    /** A site is permanently lost, and stand-ins are members under its names until it is rebuilt. */
    SITE_ON_STAND_INS(EnumSet.of(IV101, IV103, IV104, IV202, IV203, IV204, IV206, IV209, IV210)::contains),
    /** A site is temporarily down: its servers are still members, and its replicas are missing. */
    SITE_UNAVAILABLE(EnumSet.of(IV101, IV206)::contains),
    /** Servers are unreachable, and streams are re-replicated elsewhere, with temporary tags or fallback placements. */
    FALLEN_BACK(EnumSet.of(IV101, IV104, IV105, IV202, IV204, IV206, IV209, IV210)::contains);

    private final Predicate<Invariant> isExpected;

    Expectation(Predicate<Invariant> isExpected) {
        // Applications can create a stream with its quorum in one site at any time, which must not fail a plan. The
        // steps that spread the streams of the plan have their own postconditions.
        this.isExpected = isExpected.and(invariant -> invariant != Invariant.IV213);
    }

    /** The snapshots of a run lack the settings, without which the health checks skip the gateways. */
    private Stream<String> describeSplit(CheckContext context) {
        return this == DEPLOYED
                ? LinkChecks.describeClustersLeftOut(context).stream()
                        .map(text -> Invariant.IV404.describeViolation(FindingCollector.META_GROUP, text))
                : Stream.empty();
    }

    private boolean leavesEditsToNextPlan() {
        return this == FAILED_BACK || this == RETURNED_TO_SUPER_CLUSTER;
    }

    private static boolean isPendingEdit(Finding finding) {
        Problem problem = finding.problem();
        return problem != null
                && (problem.kind() == ProblemKind.CONFIG_DIFFERS || problem.kind() == ProblemKind.STREAM_MISSING);
    }

    /** Describes each violation of the expected invariants in a sentence. */
    public List<String> describeViolations(CheckContext context) {
        return describeViolations(context, finding -> false, server -> false);
    }

    /**
     * Describes the violations that a plan is answerable for.
     *
     * @param isExempt selects the violations that are left out
     * @param staysAsItIs selects the servers that may remain lost or drained, with all that follows from that
     */
    public List<String> describeViolations(
            CheckContext context, Predicate<Finding> isExempt, Predicate<ServerName> staysAsItIs) {
        List<Finding> findings = HealthChecks.evaluateInvariants(context);
        List<ServerName> removed = context.membership().unreachable().stream()
                .filter(server -> !context.snapshot().meta().mayHaveMember(server))
                .toList();
        Set<Finding> intended =
                IntendedState.of(context, removed).limitedTo(staysAsItIs).findExplained(findings);
        Stream<String> violations = findings.stream()
                .filter(f -> !intended.contains(f))
                .filter(f -> !leavesEditsToNextPlan() || !isPendingEdit(f))
                .filter(f -> f.verdict() == Verdict.BROKEN && isExpected.test(f.invariant()))
                .filter(f -> !isExempt.test(f))
                .filter(f -> f.invariant() != IV103 || !MetaChecks.areOnlyPartnersUnreachable(context))
                .map(f -> f.invariant().describeViolation(f.subject(), f.text()));
        return Stream.concat(
                        Stream.concat(violations, describeSplit(context)),
                        describeUnknown(new Evidence(context.snapshot()).ofConnectedServers()))
                .toList();
    }

    /** Returns the unknown verdicts on the expected invariants that further snapshots can decide. */
    public List<Finding> findUnconfirmed(CheckContext context) {
        return HealthChecks.findUnconfirmed(context).stream()
                .filter(finding -> isExpected.test(finding.invariant()))
                .toList();
    }

    /**
     * Describes the accounts that could be listed at the start of a plan, and cannot now. The plan has warned of those
     * that could not be listed before it either.
     */
    public static List<String> describeFailedListings(ClusterSnapshot start, ClusterSnapshot snapshot) {
        Set<String> listedAtStart = start.streams().stream()
                .filter(stream -> stream.live().listed() != null)
                .map(StreamState::account)
                .collect(Collectors.toSet());
        return describeUnknown(new Evidence(snapshot).ofListings(listedAtStart::contains))
                .toList();
    }

    /** Describes a lack of evidence like a violation, because it must not let a verification pass. */
    private static Stream<String> describeUnknown(CheckResult evidence) {
        return evidence.unknownReason().map(reason -> "The health checks are incomplete: " + reason + ".").stream();
    }
}
