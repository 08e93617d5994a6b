package io.stretchc.cluster.status.checks;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.platform.text.Messages;
import java.util.List;

/** Warns of consumers that have messages waiting, and make no progress. The cause is with their clients. */
final class ConsumerProgressChecks {

    private ConsumerProgressChecks() {}

    static void checkProgress(CheckContext context, StreamState stream, FindingCollector findings) {
        for (ConsumerState consumer : stream.consumers()) {
            ConsumerState.Live position = consumer.live();
            if (consumer.durable() && position != null && position.stalled()) {
                findings.addStreamProblem(
                        null,
                        ProblemKind.CONSUMER_STALLED,
                        stream,
                        List.of(),
                        "Consumer `%s` makes no progress, and has %s [message|messages] waiting. %s",
                        consumer.name(),
                        position.pending() > 0 ? position.pending() : position.ackPending(),
                        explain(consumer, position));
            }
        }
    }

    private static String explain(ConsumerState consumer, ConsumerState.Live position) {
        long limit = consumer.parsedConfig().maxAckPending();
        return limit > 0 && position.ackPending() >= limit
                ? Messages.format("""
                        It is at `max_ack_pending` (%s), and delivers no new message until its clients acknowledge one.""", limit)
                : "Check that its clients run, and acknowledge what they receive.";
    }
}
