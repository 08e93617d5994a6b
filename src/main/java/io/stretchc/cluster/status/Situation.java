package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The data from which the state, the headline and the next steps are derived.
 *
 * @param doubled the processes that started last under a name that another one has, and their hosts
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

    /** The number of ordinary servers in the topology. */
    int expected() {
        return evidence.cluster().servers().size();
    }

    /** The number of streams that make the cluster degraded. */
    long streamsInTrouble() {
        return streamsWith(t -> !t.reason().harmless() && !t.reason().unclear());
    }

    /** The number of streams that are catching up. */
    long catchingUp() {
        return streamsWith(t -> t.reason().passing());
    }

    /** Returns whether there is no problem but those that pass by themselves, or do no harm. */
    boolean onlyPassing() {
        return troubles.stream().map(Problem::reason).allMatch(r -> r.passing() || r.harmless() || r.unclear());
    }

    boolean has(ProblemKind reason) {
        return Problem.has(troubles, reason);
    }

    long streamsWith(Predicate<Problem> wanted) {
        return Problem.streams(troubles, wanted);
    }

    /** The servers that have this problem. */
    List<ServerName> with(ProblemKind reason) {
        return Problem.servers(troubles, reason);
    }
}
