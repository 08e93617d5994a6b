/**
 * Health checks: compares a snapshot of a cluster with its topology. Everything here is a pure function of those two.
 *
 * <h2>From a snapshot to findings</h2>
 *
 * <ol>
 *   <li>A {@code CheckContext} bundles the topology, the snapshot and optional earlier snapshots. Its {@code
 *       MembershipView} decides which servers are reachable, lagging or removed.
 *   <li>{@code HealthChecks}, the entry point, runs every check. Checks are static methods, grouped by subject in the
 *       classes named {@code *Checks}. A check reports only what is wrong, to a {@code FindingCollector} collector.
 *   <li>{@code stretchc verify} and the end of each plan ({@code Expectation}) read the results as {@link Finding}s.
 *       {@code stretchc status} and the metrics read them as {@link Problem}s, from which {@code StatusReader} derives
 *       the {@code ClusterState}, a headline and the {@link NextStep}s.
 * </ol>
 *
 * <h2>Invariants and problem kinds</h2>
 *
 * <p>A check normally reports one defect under two names. The {@link Invariant} is the rule that is violated, such as
 * IV203, "All replicas are current"; every invariant gets a {@link Verdict}, even if nothing is wrong. The {@link
 * ProblemKind} is the symptom, such as {@link ProblemKind#CATCHING_UP} or {@link ProblemKind#REPLICA_STORAGE_FULL}, and
 * decides whether the cluster counts as degraded. The relation is many-to-many, and is stated where a check reports. A
 * warning has a kind but no invariant, so it cannot fail {@code verify}. A consequence of another problem has an
 * invariant but no kind, so {@code status} does not repeat it. {@code HealthChecks} explains how to add a check.
 *
 * <h2>Partitions</h2>
 *
 * <p>A {@code Survey} has one snapshot for each {@code Partition} that this machine can reach. {@code
 * PartitionComparison} detects a {@code SplitBrain} in it, and {@code BootCheck} decides from it whether a stopped
 * server may start. Neither is one of the checks above.
 *
 * <h2>Packages</h2>
 *
 * <p>This package has the terms in which results are stated: findings, problems and their remedies. Below it:
 *
 * <ul>
 *   <li>{@code membership}: which servers and clusters belong, and which of them respond.
 *   <li>{@code partition}: surveys, split-brain and the boot check.
 *   <li>{@code placement}: whether the replicas of a stream are spread over sites as they could be.
 *   <li>{@code checks}: the health checks.
 *   <li>{@code report}: the result of {@code stretchc status}.
 *   <li>{@code assessment}: how that result is derived from the checks.
 * </ul>
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.cluster.status;
