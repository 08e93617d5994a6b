package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The intermediate results from which the state, the headline and the next steps are derived.
 *
 * @param doubled for each name that several processes use, a description of the process that started last
 */
record Situation(
        CheckContext evidence,
        MetaStatus meta,
        List<SiteStatus> sites,
        List<ServerStatus> servers,
        List<Problem> troubles,
        List<String> doubled,
        @Nullable SplitBrain splitBrain) {
    Census census() {
        return evidence.census();
    }

    MembershipView who() {
        return evidence.who();
    }

    int streams() {
        return evidence.now().streams().size();
    }

    int expected() {
        return evidence.cluster().servers().size();
    }

    /** Counts the streams that make the cluster degraded. */
    long streamsInTrouble() {
        return streamsWith(t -> !t.reason().harmless() && !t.reason().unclear());
    }

    long catchingUp() {
        return streamsWith(t -> t.reason().passing());
    }

    /** Returns whether every problem is transient, harmless or inconclusive. */
    boolean onlyPassing() {
        return troubles.stream().map(Problem::reason).allMatch(r -> r.passing() || r.harmless() || r.unclear());
    }

    boolean has(ProblemKind reason) {
        return Problem.has(troubles, reason);
    }

    long streamsWith(Predicate<Problem> wanted) {
        return Problem.streams(troubles, wanted);
    }

    List<ServerName> with(ProblemKind reason) {
        return Problem.servers(troubles, reason);
    }
}
