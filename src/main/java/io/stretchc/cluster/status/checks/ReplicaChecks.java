package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV209;
import static io.stretchc.cluster.status.Invariant.IV301;
import static io.stretchc.cluster.status.Invariant.IV302;
import static io.stretchc.cluster.status.Invariant.IV303;
import static io.stretchc.cluster.status.ProblemKind.LEADER_BEHIND;
import static io.stretchc.cluster.status.ProblemKind.MESSAGES_LOST;
import static io.stretchc.cluster.status.ProblemKind.REPLICAS_DIFFER;
import static io.stretchc.cluster.status.checks.FindingCollector.text;

import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.GapComparison;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.Finding;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Checks the messages of a stream: against its other replicas, and the baseline snapshot. */
public final class ReplicaChecks {
    private static final int MAX_NAMED_STREAMS = 3;

    private ReplicaChecks() {}

    /** Checks that the replicas hold the same messages, by the rules of {@link ReplicaReadings}. */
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
        List<ServerName> renumbered = stream.findRenumberedServers();
        if (!renumbered.isEmpty()) {
            report(stream, renumbered, findings, text("""
                    The replicas differ: %s [has|have] the leader's last message under a lower sequence, and will not
                    catch up. A failed write, as on a full disk, causes this.""", renumbered));
        } else if (stream.live().leader() != null) {
            compare(context, stream)
                    .ifPresentOrElse(
                            comparison -> reportDifferences(context, stream, comparison, findings),
                            () -> findings.addUnconfirmed(
                                    IV209, context.subject(stream), """
                            The replicas differ (%s). Further readings did not show whether activity explains that.""", stream.describeReplicas()));
        }
    }

    /** Names the streams of which only the number of gaps was compared. */
    static void listUncomparedGaps(CheckContext context, FindingCollector findings) {
        List<String> streams = context.snapshot().streams().stream()
                .filter(GapComparison::isMissing)
                .map(stream -> context.snapshot().accountName(stream.account()) + "/" + stream.name())
                .toList();
        if (!streams.isEmpty()) {
            findings.addNotChecked(
                    IV209,
                    "whether the replicas of %s%s have their gaps at the same sequences",
                    streams.subList(0, Math.min(streams.size(), MAX_NAMED_STREAMS)),
                    streams.size() > MAX_NAMED_STREAMS ? " (" + streams.size() + " streams in all)" : "");
        }
    }

    /** Returns the comparison of a stream's replicas; empty if its result is unknown. */
    public static Optional<ComparedReplicas> compare(CheckContext context, StreamState stream) {
        return ComparedReplicas.of(context.snapshot(), stream)
                .or(() -> context.isProvenIdle(stream)
                        ? ReplicaReadings.compareIdle(context.snapshot(), stream)
                        : Optional.empty());
    }

    private static void reportDifferences(
            CheckContext context, StreamState stream, ComparedReplicas comparison, FindingCollector findings) {
        Optional<ReplicaDamage> damage = ReplicaDamage.from(context.snapshot(), stream, comparison);
        List<ServerName> withAcknowledged = comparison.serversWithAcknowledgedMessages();
        if (damage.isPresent()) {
            report(stream, damage.get().damaged(), findings, damage.get().describe());
        } else if (!withAcknowledged.isEmpty() && InterestCleanup.isPending(context, stream, withAcknowledged)) {
            InterestCleanup.note(context, stream, withAcknowledged, findings);
        } else if (!withAcknowledged.isEmpty()) {
            report(
                    stream,
                    withAcknowledged,
                    findings,
                    text(
                            "%s [keeps|keep] acknowledged messages that another replica has removed: %s.",
                            withAcknowledged, stream.describeReplicas()));
        }
    }

    private static void report(
            StreamState stream, List<ServerName> servers, FindingCollector findings, String sentence) {
        findings.addStreamProblem(IV209, REPLICAS_DIFFER, stream.account(), stream.name(), servers, sentence);
    }

    private static String describeEnd(Replica replica) {
        return Messages.formatCount(replica.messages(), "message") + " up to sequence " + replica.lastSequence();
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
