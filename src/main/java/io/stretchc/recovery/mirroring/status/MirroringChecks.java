package io.stretchc.recovery.mirroring.status;

import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.status.MirroringProblem.Kind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a {@link MirroringStatus} into the verdicts of {@code verify}. */
public record MirroringChecks(MirroringStatus status, MirroredState state) {
    private static final String SITES = "sites";

    /** Returns at least one finding for each invariant about both sites. */
    public List<Finding> evaluate() {
        return Stream.of(Invariant.values())
                .filter(Invariant::needsBothSites)
                .flatMap(invariant -> evaluate(invariant).stream())
                .toList();
    }

    private List<Finding> evaluate(Invariant invariant) {
        List<Finding> violations = status.problems().stream()
                .filter(problem -> problem.kind().invariant().equals(Optional.of(invariant)))
                .map(MirroringChecks::toViolation)
                .toList();
        if (!violations.isEmpty()) {
            return violations;
        }
        List<Finding> incomplete = state.sites().values().stream()
                .flatMap(site -> site.evidence().unknownReason().stream()
                        .map(reason ->
                                Messages.format("Streams of site `%s` may be missing: %s.", site.site(), reason)))
                .map(text -> new Finding(invariant, SITES, Verdict.UNKNOWN, text))
                .toList();
        if (!incomplete.isEmpty()) {
            return incomplete;
        }
        if (invariant == Invariant.IV501) {
            return List.of(new Finding(invariant, SITES, Verdict.HOLDS, "Both sites checked."));
        }
        if (status.has(Kind.NO_ROLES, Kind.PRIMARY_UNREACHABLE, Kind.STANDBY_UNREACHABLE, Kind.NO_STANDBY)) {
            return List.of(new Finding(
                            invariant,
                            SITES,
                            Verdict.UNKNOWN,
                            "This check needs a reachable primary and a reachable standby.")
                    .asInconclusive());
        }
        List<Finding> unknown = status.problemsOf(Kind.NOT_COMPARED).stream()
                .filter(problem -> problem.stream() != null)
                .map(problem -> new Finding(invariant, subjectOf(problem), Verdict.UNKNOWN, problem.text()))
                .toList();
        return unknown.isEmpty()
                ? List.of(new Finding(
                        invariant,
                        SITES,
                        Verdict.HOLDS,
                        Messages.formatCount(status.mirrors().size(), "stream") + " checked."))
                : unknown;
    }

    /** Returns the violations that a failover has made on purpose. */
    public Set<Finding> findExpected() {
        return status.problems().stream()
                .filter(problem -> problem.kind() == Kind.NO_STANDBY
                        || (problem.kind() == Kind.SWITCHOVER_PENDING && status.has(Kind.NO_STANDBY)))
                .map(MirroringChecks::toViolation)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Finding toViolation(MirroringProblem problem) {
        return new Finding(
                problem.kind().invariant().orElseThrow(), subjectOf(problem), Verdict.BROKEN, problem.text());
    }

    private static String subjectOf(MirroringProblem problem) {
        return problem.stream() == null ? SITES : "stream " + problem.subject();
    }
}
