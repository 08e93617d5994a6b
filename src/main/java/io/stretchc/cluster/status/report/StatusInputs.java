package io.stretchc.cluster.status.report;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.Coverage;
import io.stretchc.cluster.status.checks.IntendedState;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.cluster.status.partition.SplitBrain;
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
public record StatusInputs(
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
    public Census census() {
        return context.census();
    }

    public MembershipView membership() {
        return context.membership();
    }

    public int streamCount() {
        return context.snapshot().streams().size();
    }

    public int declaredServerCount() {
        return context.declaredCluster().servers().size();
    }

    /** Counts the streams whose worst condition is the given one. */
    public long countStreams(StreamStatus.Condition condition) {
        return streams.stream()
                .filter(stream -> stream.condition() == condition)
                .count();
    }

    public long countStreams(StreamStatus.Writable writable) {
        return streams.stream().filter(stream -> stream.writable() == writable).count();
    }

    /** Returns whether a replica or a peer of the meta group is catching up. */
    public boolean isCatchingUp() {
        return countStreamsWith(t -> t.kind().isTransient()) > 0
                || !meta.lagging().isEmpty();
    }

    /** Returns whether every problem is transient, harmless or inconclusive. */
    public boolean hasNoDegradingProblem() {
        return problems.stream().noneMatch(problem -> problem.kind().isDegrading());
    }

    /** Returns the violations that rule out a healthy cluster. */
    public Stream<Finding> damage() {
        return violations.stream().filter(finding -> finding.invariant().isRequiredForHealth());
    }

    /** Returns whether the replies arrived that could show damage, apart from the reports of the servers' streams. */
    public CheckResult furtherReplies() {
        return new Coverage(context).ofRepliesNeededForHealth();
    }

    /** Returns whether a reply is missing that could show damage. */
    public boolean isIncomplete() {
        return !membership().partiallyObserved().isEmpty() || !furtherReplies().isYes();
    }

    public boolean hasProblem(ProblemKind kind) {
        return Problem.containsKind(problems, kind);
    }

    public long countStreamsWith(Predicate<Problem> filter) {
        return Problem.countStreams(problems, filter);
    }

    public List<ServerName> serversWith(ProblemKind kind) {
        return Problem.affectedServers(problems, kind);
    }
}
