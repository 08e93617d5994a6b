package io.stretchc.cluster.status;

import static io.stretchc.cluster.status.FindingCollector.text;
import static io.stretchc.cluster.status.Invariant.IV209;
import static io.stretchc.cluster.status.Invariant.IV301;
import static io.stretchc.cluster.status.Invariant.IV302;
import static io.stretchc.cluster.status.Invariant.IV303;
import static io.stretchc.cluster.status.ProblemKind.LEADER_BEHIND;
import static io.stretchc.cluster.status.ProblemKind.MESSAGES_LOST;
import static io.stretchc.cluster.status.ProblemKind.REPLICAS_DIFFER;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks the messages of a stream: against its other replicas, and the baseline snapshot. */
final class ReplicaChecks {
    private ReplicaChecks() {}

    /**
     * Checks that the replicas hold the same messages. Servers are queried at different moments, so the replicas of a
     * busy stream always differ. A difference is a violation only if the stream was idle between two snapshots.
     */
    static void checkReplicasMatch(CheckContext context, StreamState stream, FindingCollector findings) {
        Optional<Replica> ahead = stream.findReplicaAheadOfLeader();
        if (ahead.isPresent()) {
            Replica leader = stream.replicaOn(stream.live().leader()).orElseThrow();
            Replica fullest = ahead.get();
            List<ServerName> servers = List.of(leader.server(), fullest.server());
            String text = text("""
                    The leader `%s` has %s, but `%s` has %s. This does not resolve by itself: a leader never takes
                    messages from a follower.""", leader.server(), describeEnd(leader), fullest.server(), describeEnd(fullest));
            findings.addStreamProblem(IV209, LEADER_BEHIND, stream.account(), stream.name(), servers, text);
            return;
        }
        List<Member> renumbered = findRenumbered(stream);
        if (!renumbered.isEmpty()) {
            findings.addStreamProblem(IV209, REPLICAS_DIFFER, stream, renumbered, """
                    The replicas differ: %s [has|have] the leader's last message under a lower sequence, and will not
                    catch up. A failed write, as on a full disk, causes this.""", renumbered);
            return;
        }
        List<Member> current = stream.members().stream()
                .filter(context.membership()::isCurrent)
                .toList();
        List<Replica> replicas = stream.live().replicas().stream()
                .filter(c -> current.stream().anyMatch(m -> m.is(c.server())))
                .toList();
        if (stream.live().leader() == null || replicas.stream().allMatch(c -> hasSameMessages(c, replicas.get(0)))) {
            return;
        }
        String description = replicas.stream()
                .map(c -> Messages.quote(c.server()) + " has " + describeMessages(c))
                .collect(Collectors.joining("; "));
        if (context.isProvenIdle(stream)) {
            findings.addStreamProblem(
                    IV209,
                    REPLICAS_DIFFER,
                    stream,
                    current,
                    "The replicas differ although the stream is idle: %s.",
                    description);
        } else {
            findings.addUnconfirmed(IV209, context.subject(stream), """
                    The replicas differ (%s). This is normal while messages are being published; check again when
                    the stream is idle.""", description);
        }
    }

    /** Returns the members that are {@linkplain #isRenumbered renumbered}. */
    static List<Member> findRenumbered(StreamState stream) {
        return stream.members().stream()
                .filter(member -> isRenumbered(stream, member))
                .toList();
    }

    /**
     * Returns whether a member has all Raft entries, but stays behind because it gives messages lower sequences than its
     * leader. The timestamp alone does not prove that: with a coarse clock, consecutive messages can have the same one.
     * Nor does a lack of progress: a replica that waits for its turn to fetch messages has no Raft lag either.
     */
    static boolean isRenumbered(StreamState stream, Member member) {
        return member.hasNoLag()
                && !member.keepsUp()
                && stream.replicaOn(member.name()).filter(Replica::renumbered).isPresent();
    }

    /**
     * Returns the servers whose replica differs from the one that most servers have. Among equally common ones, the
     * most complete counts as right. Replicas that are catching up are left out.
     */
    static List<ServerName> findDeviatingServers(StreamState stream) {
        List<Replica> replicas = stream.live().replicas().stream()
                .filter(replica -> stream.members().stream().anyMatch(m -> m.is(replica.server()) && m.keepsUp()))
                .toList();
        Optional<Replica> mostCommon = replicas.stream()
                .max(Comparator.comparingLong((Replica replica) -> replicas.stream()
                                .filter(other -> hasSameMessages(replica, other))
                                .count())
                        .thenComparingLong(Replica::lastSequence)
                        .thenComparingLong(Replica::messages));
        return replicas.stream()
                .filter(replica -> !hasSameMessages(replica, mostCommon.orElseThrow()))
                .map(Replica::server)
                .toList();
    }

    private static boolean hasSameMessages(Replica first, Replica second) {
        return first.messages() == second.messages()
                && first.lastSequence() == second.lastSequence()
                && (first.messages() == 0 || first.firstSequence() == second.firstSequence());
    }

    private static String describeEnd(Replica replica) {
        return Messages.formatCount(replica.messages(), "message") + " up to sequence " + replica.lastSequence();
    }

    /** Describes a replica's messages. Omits the first sequence of an empty one, for which 2.9.25 reports 0 or 1. */
    private static String describeMessages(Replica replica) {
        return replica.messages() == 0
                ? "no messages, last sequence " + replica.lastSequence()
                : Messages.formatCount(replica.messages(), "message") + ", sequences " + replica.firstSequence()
                        + " to " + replica.lastSequence();
    }

    /**
     * Checks that no stream of the baseline has lost messages. A partially observed server may have the missing ones.
     */
    static void compareWithBaseline(CheckContext context, FindingCollector findings) {
        for (StreamState before : Objects.requireNonNull(context.baseline()).streams()) {
            StreamState current =
                    context.snapshot().stream(before.account(), before.name()).orElse(null);
            if (!context.membership().partiallyObserved(before.members()).isEmpty()) {
                Finding.Subject subject = context.subject(before);
                findings.addUnknown(
                        IV302, subject, "%sthe stream may have more messages.", context.uncertaintyPrefix());
                if (current == null) {
                    findings.addUnknown(IV301, subject, "%sthe stream may still exist.", context.uncertaintyPrefix());
                }
                findings.addUnknown(IV303, subject, "%sthe consumers were not compared.", context.uncertaintyPrefix());
            } else if (current == null) {
                findings.addStreamProblem(
                        IV301,
                        MESSAGES_LOST,
                        before,
                        List.of(),
                        "The stream is in the earlier snapshot, but no server reports it now.");
            } else {
                current.describeLossSince(before)
                        .ifPresent(t -> findings.addStreamProblem(IV302, MESSAGES_LOST, before, List.of(), "%s", t));
                ConsumerChecks.compareWithBaseline(context, before, current, findings);
            }
        }
    }
}
