package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The intermediate results from which the state, the headline and the next steps are derived.
 *
 * @param duplicateProcesses for each name that several processes use, a description of the process that started last
 */
record StatusInputs(
        CheckContext context,
        MetaStatus meta,
        List<SiteStatus> sites,
        List<ServerStatus> servers,
        List<Problem> problems,
        List<String> duplicateProcesses,
        @Nullable SplitBrain splitBrain) {
    Census census() {
        return context.census();
    }

    MembershipView membership() {
        return context.membership();
    }

    int streamCount() {
        return context.snapshot().streams().size();
    }

    int declaredServerCount() {
        return context.declaredCluster().servers().size();
    }

    /** Counts the streams that have a degrading or a transient problem. */
    long countUnhealthyStreams() {
        return countStreamsWith(t -> !t.kind().isNonDegrading() && !t.kind().isInconclusive());
    }

    long countCatchingUp() {
        return countStreamsWith(t -> t.kind().isTransient());
    }

    /** Returns whether every problem is transient, harmless or inconclusive. */
    boolean hasNoDegradingProblem() {
        return problems.stream()
                .map(Problem::kind)
                .allMatch(r -> r.isTransient() || r.isNonDegrading() || r.isInconclusive());
    }

    boolean hasProblem(ProblemKind kind) {
        return Problem.containsKind(problems, kind);
    }

    long countStreamsWith(Predicate<Problem> filter) {
        return Problem.countStreams(problems, filter);
    }

    List<ServerName> serversWith(ProblemKind kind) {
        return Problem.affectedServers(problems, kind);
    }
}
