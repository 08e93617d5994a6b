package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV105;
import static io.stretchc.cluster.status.Invariant.IV210;
import static io.stretchc.cluster.status.Invariant.IV301;
import static io.stretchc.cluster.status.Invariant.IV303;
import static io.stretchc.cluster.status.Invariant.IV406;
import static io.stretchc.cluster.status.ProblemKind.CATCHING_UP;
import static io.stretchc.cluster.status.ProblemKind.CONSUMER_NOT_INTACT;
import static io.stretchc.cluster.status.ProblemKind.CONSUMER_OVERTAKEN;
import static io.stretchc.cluster.status.ProblemKind.CONSUMER_UNAVAILABLE;
import static io.stretchc.cluster.status.checks.FindingCollector.text;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Optional;

/**
 * Checks durable consumers, and those without a reachable replica, which may be durable. Problems of a stream's
 * replicas are not repeated for its consumers.
 */
public final class ConsumerChecks {
    /** A replica of a busy consumer is always some entries behind. */
    private static final int NORMAL_LAG_LIMIT = 1000;

    private ConsumerChecks() {}

    /** Checks that each consumer has a quorum, a leader, its replicas and a plausible position. */
    static void checkConsumers(CheckContext context, StreamState stream, FindingCollector findings) {
        boolean streamHasLeader = stream.live().leader() != null;
        List<ConsumerState> lost = findLost(context, stream);
        if (!lost.isEmpty()) {
            List<String> names = lost.stream().map(ConsumerState::name).toList();
            String suspicion = lost.stream().anyMatch(c -> context.unloaded().isSuspected(stream, c))
                    ? " " + LoadFailures.IF_SUSPECTED
                    : "";
            findings.addStreamProblem(IV210, CONSUMER_UNAVAILABLE, stream, List.of(), """
                No server runs a replica of %s, although all replicas of the stream are up. [This consumer
                delivers|These consumers deliver] no messages.%s""", names, suspicion);
        }
        List<ConsumerState> durables = stream.consumers().stream()
                .filter(c -> c.mayBeDurable() && !lost.contains(c))
                .filter(c -> c.live() != null || !isUnloaded(context, stream, c))
                .toList();
        List<ConsumerState> withoutQuorum = durables.stream()
                .filter(c -> c.live() == null && c.hasLostQuorum(context.membership()::isAlive))
                .toList();
        if (!withoutQuorum.isEmpty()) {
            reportWithoutQuorum(context, stream, withoutQuorum, findings);
        }
        if (streamHasLeader) {
            durables.stream()
                    .filter(c -> !withoutQuorum.contains(c))
                    .forEach(c -> checkConsumer(context, stream, c, findings));
        }
    }

    /** Returns the consumers that the meta leader lists, but that none of the stream's servers runs. */
    public static List<ConsumerState> findLost(CheckContext context, StreamState stream) {
        boolean isComplete = stream.live().leader() != null
                && context.membership().partiallyObserved(stream.members()).isEmpty()
                && stream.members().stream().allMatch(context.membership()::isAlive);
        return stream.consumers().stream()
                .filter(consumer -> isComplete && consumer.isListedOnly() && !isUnloaded(context, stream, consumer))
                .toList();
    }

    /** {@link LoadFailures} reports these. */
    private static boolean isUnloaded(CheckContext context, StreamState stream, ConsumerState consumer) {
        return !context.unloaded().serversOf(stream, consumer.name()).isEmpty();
    }

    /** Returns whether a consumer is beyond its deliveries or its stream. Under load, it can seem to be the latter. */
    public static boolean hasImpossiblePosition(StreamState stream, ConsumerState consumer) {
        ConsumerState.Live position = consumer.live();
        return position != null
                && (position.ackFloor() > position.delivered()
                        || position.delivered() > stream.maxOverReplicas(StreamState.Replica::lastSequence));
    }

    private static void reportWithoutQuorum(
            CheckContext context, StreamState stream, List<ConsumerState> consumers, FindingCollector findings) {
        List<Member> unreachable = consumers.stream()
                .flatMap(c -> (c.isListedOnly() ? stream.members() : c.members()).stream())
                .filter(m -> !context.membership().isAlive(m))
                .distinct()
                .toList();
        List<String> names = consumers.stream().map(ConsumerState::name).toList();
        String subject = consumers.size() == 1 ? "Consumer" : "Consumers";
        String elsewhere = unreachable.isEmpty() ? "" : " " + text("Replicas may be on %s.", unreachable);
        String message = text(
                "%s %s [has|have] no quorum and [delivers|deliver] no messages."
                        + " [Its position is|Their positions are] kept.%s",
                subject, names, elsewhere);
        if (stream.live().leader() != null) {
            findings.addStreamProblem(IV210, CONSUMER_UNAVAILABLE, stream, unreachable, "%s", message);
        } else {
            findings.addConsequence(IV210, stream, "%s", message);
        }
    }

    private static void checkConsumer(
            CheckContext context, StreamState stream, ConsumerState consumer, FindingCollector findings) {
        String name = Messages.quote(consumer.name());
        List<Member> members = consumer.members();
        ConsumerState.Live position = consumer.live();
        if (position == null) {
            findings.addStreamProblem(IV210, CONSUMER_UNAVAILABLE, stream, List.of(), """
                    Consumer %s delivers no messages: it has a quorum, but no leader. An election takes up to 20 s.""", name);
            return;
        }
        int actual = members.size();
        int wanted = consumer.replicas() == 0 ? stream.config().replicas() : consumer.replicas();
        if (actual != wanted && stream.members().size() == stream.config().replicas()) {
            findings.addConsumerProblem(
                    IV210,
                    CONSUMER_NOT_INTACT,
                    stream,
                    consumer,
                    "Consumer %s has %s [peer|peers] for %s [replica|replicas]: %s.",
                    name,
                    actual,
                    wanted,
                    members);
        }
        List<Member> stale = members.stream()
                .filter(m -> context.membership().isRemovedOrUndeclared(m)
                        && stream.members().stream().noneMatch(s -> s.peer().equals(m.peer())))
                .toList();
        if (!stale.isEmpty()) {
            findings.addConsumerProblem(
                    IV105, CONSUMER_NOT_INTACT, stream, consumer, "Consumer %s has stale peers: %s.", name, stale);
        }
        List<Member> lagging = members.stream()
                .filter(m -> context.membership().isLagging(m) && m.live().lag() > NORMAL_LAG_LIMIT)
                .toList();
        if (!lagging.isEmpty()) {
            findings.addStreamProblem(
                    null,
                    CATCHING_UP,
                    stream,
                    lagging,
                    "Consumer %s is more than %s Raft entries behind on %s.",
                    name,
                    NORMAL_LAG_LIMIT,
                    lagging);
        }
        checkUnreadMessagesRemoved(stream, consumer, position, findings);
        checkPosition(context, stream, consumer, position, findings);
    }

    private static void checkPosition(
            CheckContext context,
            StreamState stream,
            ConsumerState consumer,
            ConsumerState.Live position,
            FindingCollector findings) {
        String name = Messages.quote(consumer.name());
        long streamEnd = stream.maxOverReplicas(StreamState.Replica::lastSequence);
        long consumerEnd = Math.max(position.ackFloor(), position.delivered());
        if (consumerEnd > streamEnd && consumerEnd < consumer.parsedConfig().chosenStartSequence()) {
            return; // It waits for the stream to reach its start.
        }
        if (position.ackFloor() > position.delivered()) {
            findings.addConsumerProblem(
                    IV210, CONSUMER_NOT_INTACT, stream, consumer, """
                    Consumer %s has ack floor %s, but has only delivered up to sequence %s.""", name, position.ackFloor(), position.delivered());
        } else if (consumerEnd > streamEnd && context.isProvenIdle(stream)) {
            findings.addConsumerProblem(
                    IV210,
                    CONSUMER_NOT_INTACT,
                    stream,
                    consumer,
                    "Consumer %s is at sequence %s, but the last sequence of the stream is %s.",
                    name,
                    consumerEnd,
                    streamEnd);
        } else if (consumerEnd > streamEnd && !hasStreamReachedPreviousPosition(context, stream, consumer)) {
            findings.addUnconfirmed(IV210, context.subject(stream, consumer), """
                    Consumer %s is at sequence %s, but the last sequence of the stream is %s. This can be normal
                    while messages are being published.""", name, consumerEnd, streamEnd);
        }
    }

    /** Under load, a consumer that is queried after its stream seems slightly ahead in every snapshot. */
    private static boolean hasStreamReachedPreviousPosition(
            CheckContext context, StreamState stream, ConsumerState consumer) {
        return context.findInPrevious(stream)
                .flatMap(before -> before.consumer(consumer.name()))
                .map(ConsumerState::live)
                .filter(before -> before.delivered() <= stream.maxOverReplicas(StreamState.Replica::lastSequence))
                .isPresent();
    }

    /**
     * Checks whether messages were removed before the consumer read them. Filtered consumers may not
     * have wanted them, and are skipped. The comparison uses the replica on the consumer's leader, because other
     * servers were queried at other moments.
     */
    private static void checkUnreadMessagesRemoved(
            StreamState stream, ConsumerState consumer, ConsumerState.Live position, FindingCollector findings) {
        long first = stream.replicaOn(position.leader())
                .map(StreamState.Replica::firstSequence)
                .orElse(0L);
        long next = position.delivered() + 1;
        if (consumer.durable()
                && position.deliveredConsumerSequence() > 0
                && next < first
                && stream.config().hasLimitsRetention()
                && !consumer.parsedConfig().isFiltered()) {
            String cause = stream.config().parsed().removesMessagesByItself()
                    ? text("""
                            Stream limits removed messages %s to %s before they were delivered to consumer `%s`. If they
                            matter, raise the limits and find out why the consumer is behind.""", next, first - 1, consumer.name())
                    : text("""
                            Messages %s to %s disappeared before they were delivered to consumer `%s`. The stream has no
                            limit that removes messages, so a client has purged or deleted them, or the store of `%s` has
                            lost them.""", next, first - 1, consumer.name(), position.leader());
            findings.addStreamProblem(IV406, CONSUMER_OVERTAKEN, stream, List.of(), "%s", cause);
        }
    }

    /**
     * Checks that durable consumers still exist and that no ack floor has regressed, which would cause redeliveries.
     */
    static void compareWithBaseline(
            CheckContext context, StreamState baseline, StreamState stream, FindingCollector findings) {
        for (ConsumerState before : baseline.consumers()) {
            if (!before.durable()) {
                continue;
            }
            Optional<ConsumerState> current = stream.consumers().stream()
                    .filter(c -> c.name().equals(before.name()))
                    .findFirst();
            ConsumerState.Live oldPosition = before.live();
            ConsumerState.Live position = current.map(ConsumerState::live).orElse(null);
            if (current.isEmpty()) {
                findings.addConsumerProblem(
                        IV301,
                        CONSUMER_NOT_INTACT,
                        baseline,
                        before,
                        "Consumer `%s` is in the earlier snapshot, but no longer exists.",
                        before.name());
            } else if (oldPosition != null && position == null) {
                findings.addUnknown(
                        IV303,
                        context.subject(baseline, before),
                        "Consumer `%s` has no leader, so its ack floor (earlier: %s) cannot be compared.",
                        before.name(),
                        oldPosition.ackFloor());
            } else if (oldPosition != null && position != null && position.ackFloor() < oldPosition.ackFloor()) {
                findings.addConsumerProblem(
                        IV303,
                        CONSUMER_NOT_INTACT,
                        baseline,
                        before,
                        "The ack floor of consumer `%s` has decreased to %s from %s.",
                        before.name(),
                        position.ackFloor(),
                        oldPosition.ackFloor());
            }
        }
    }
}
