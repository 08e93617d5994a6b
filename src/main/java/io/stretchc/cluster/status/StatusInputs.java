package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The intermediate results from which the state, the overview and the next steps are derived.
 *
 * @param violations the findings that {@code verify} fails for the same snapshots
 * @param streams the streams with a problem that is not intended
 * @param duplicateProcesses for each name that several processes use, a description of the process that started last
 */
record StatusInputs(
        CheckContext context,
        MetaStatus meta,
        List<SiteStatus> sites,
        List<ServerStatus> servers,
        List<Problem> problems,
        List<Finding> violations,
        IntendedState intended,
        List<StreamStatus> streams,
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

    /** Counts the streams whose worst condition is the given one. */
    long countStreams(StreamStatus.Condition condition) {
        return streams.stream()
                .filter(stream -> stream.condition() == condition)
                .count();
    }

    long countStreams(StreamStatus.Writable writable) {
        return streams.stream().filter(stream -> stream.writable() == writable).count();
    }

    /** Returns whether a replica or a peer of the meta group is catching up. */
    boolean isCatchingUp() {
        return countStreamsWith(t -> t.kind().isTransient()) > 0
                || !meta.lagging().isEmpty();
    }

    /** Returns whether every problem is transient, harmless or inconclusive. */
    boolean hasNoDegradingProblem() {
        return problems.stream().noneMatch(problem -> problem.kind().isDegrading());
    }

    /** Returns the violations that rule out a healthy cluster. */
    Stream<Finding> damage() {
        return violations.stream().filter(finding -> finding.invariant().isRequiredForHealth());
    }

    /** Returns whether the replies arrived that could show damage, apart from the reports of the servers' streams. */
    CheckResult furtherReplies() {
        return new Coverage(context).ofRepliesNeededForHealth();
    }

    /** Returns whether a reply is missing that could show damage. */
    boolean isIncomplete() {
        return !membership().partiallyObserved().isEmpty() || !furtherReplies().isYes();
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
