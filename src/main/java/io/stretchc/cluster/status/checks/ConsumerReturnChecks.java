package io.stretchc.cluster.status.checks;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.stream.Stream;

/** Names the consumers whose Raft group looks like that of a deleted consumer that has come back. */
public final class ConsumerReturnChecks {

    private ConsumerReturnChecks() {}

    static void checkReturned(CheckContext context, StreamState stream, FindingCollector findings) {
        for (ConsumerState consumer : findReturned(stream, context.declaredStreams())) {
            findings.addConsumerProblem(
                    Invariant.IV411, ProblemKind.CONSUMER_RETURNED, stream, consumer, "%s", describe(stream, consumer));
        }
    }

    /** Lists what IV411 cannot decide: a Raft group can show that a consumer has come back, but never that it has not. */
    static void listUndecided(CheckContext context, FindingCollector findings) {
        boolean isAffected = context.snapshot().ownClusterServers().stream()
                .anyMatch(server -> ServerFact.DELETED_CONSUMERS_RETURN.isTrueFor(server.version()));
        long undecided = context.snapshot().streams().stream()
                .flatMap(stream -> findUnusedUndeclared(stream, context.declaredStreams()))
                .count();
        if (isAffected && undecided > 0) {
            findings.addNotChecked(
                    Invariant.IV411,
                    "%s unused [consumer|consumers], because nats-server keeps no record of deletions",
                    undecided);
        }
    }

    public static List<ConsumerState> findReturned(StreamState stream, DeclaredStreamIndex declared) {
        return findUnusedUndeclared(stream, declared)
                .filter(consumer -> consumer.findUnused().orElseThrow().returned())
                .toList();
    }

    /** A consumer that the topology declares must exist, whatever has happened to it. */
    public static Stream<ConsumerState> findUnusedUndeclared(StreamState stream, DeclaredStreamIndex declared) {
        return stream.consumers().stream()
                .filter(consumer -> consumer.findUnused().isPresent())
                .filter(consumer -> declared.find(stream).stream()
                        .flatMap(spec -> spec.presentConsumers().stream())
                        .noneMatch(spec -> spec.name().equals(consumer.name())));
    }

    public static String describe(StreamState stream, ConsumerState consumer) {
        return Messages.format("""
                Consumer `%s` is unused, and its Raft group began long after its creation. nats-server brings a consumer
                back like that if a client deletes it while its stream moves.""", consumer.name()) + " " + describeRemoval(stream.name(), consumer.name());
    }

    public static String describeRemoval(String stream, String consumer) {
        return "If no application needs it, run `nats consumer rm -f -- " + DisplayedArgument.quote(stream) + " "
                + DisplayedArgument.quote(consumer) + "` in its account.";
    }
}
