package io.stretchc.render.stages;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.stages.replace.AccountMove;
import io.stretchc.recovery.stages.replace.ParkedPredecessor;
import io.stretchc.recovery.stages.replace.StreamReplacement;
import java.util.ArrayList;
import java.util.List;

/** Says what the replacement of a stream changes, and what its clients notice. */
record ReplacementText(StreamReplacement replacement) {
    /** Cautious rates for copying and comparing a stream. */
    private static final long MESSAGES_PER_SECOND = 1000;

    private static final long BYTES_PER_SECOND = 5_000_000;

    /** What a replacement takes besides the copying. */
    private static final long FIXED_SECONDS = 10;

    /** Returns the line that marks the stream as replaced. Names are not escaped. */
    String headline() {
        List<String> changes = replacement.describeChanges();
        return "-/+ " + replacement.origin().path() + " ("
                + (changes.isEmpty() ? "unfinished" : String.join(", ", changes)) + ")";
    }

    List<String> sentences() {
        var sentences = new ArrayList<String>();
        sentences.add(Messages.format("""
                Its %s [message|messages] and its durable consumers are copied, with their sequences and positions. It is \
                deleted once the copy was compared with it. Until the copy accepts writes, a failure restores it.""", replacement.messages()));
        if (replacement.renamesParked()) {
            sentences.add(Messages.format(
                    """
        The stream `%s` that a failover has parked is first renamed to `%s`, with its messages and consumers. Delete it \
        when you have read the messages that were never mirrored.""",
                    replacement.stream().name(),
                    ParkedPredecessor.nameOf(replacement.stream().name())));
        }
        AccountMove move = replacement.move();
        sentences.addAll(
                move == null
                        ? List.of(describeWriters(), describeReaders())
                        : new MoveText(replacement, move).sentences(estimateSeconds()));
        if (replacement.idWaitSeconds() > 0) {
            sentences.add(Messages.format("""
                    The copy first runs beside it for up to %s s, to learn the IDs of the messages that its consumers remove. \
                    The ID of one that was removed earlier is forgotten.""", replacement.idWaitSeconds()));
        }
        if (!replacement.hiddenStreams().isEmpty()) {
            sentences.add(Messages.format("""
                    From the stage before this one to the stage after it, for an estimated %s s, requests to read, describe, \
                    change or purge it, or to create or delete a consumer, get "no responders". So no client sees an \
                    incomplete copy.""", 2 * estimateSeconds() + replacement.idWaitSeconds()));
        }
        sentences.add(
                "A message that was acknowledged out of order may be delivered again. Ephemeral consumers are deleted.");
        if (replacement.makesWorkQueue()) {
            sentences.add("As a work queue, it no longer has the messages that its consumers have acknowledged.");
        } else if (!replacement.restartedConsumers().isEmpty()) {
            sentences.add(Messages.format("""
                    Consumers that nats-server cannot reset, such as %s, get `deliver_policy: by_start_sequence`. An \
                    application that sends another policy for them is then rejected.""", replacement.restartedConsumers()));
        }
        return sentences;
    }

    private String describeWriters() {
        String wait = """
                usually for less than 2 s, and longer with many message IDs in the duplicate window. They get "no responders" \
                or a timeout, and must repeat the message; \
                one that is published without an acknowledgement is not stored.""";
        return replacement.keepsName()
                ? "Writers wait twice, " + wait
                        + " In between, a temporary stream acknowledges the messages, and rejects `Nats-Expected-Stream`."
                : "Writers wait once, " + wait;
    }

    private long estimateSeconds() {
        return FIXED_SECONDS
                + Math.max(replacement.messages() / MESSAGES_PER_SECOND, replacement.bytes() / BYTES_PER_SECOND);
    }

    private String describeReaders() {
        return replacement.keepsName()
                ? Messages.format("""
                        Readers wait while the messages are copied back, for an estimated %s s, and must then subscribe again.""", estimateSeconds())
                : Messages.format(
                        "Readers wait for some seconds, and must then use the name `%s`.",
                        replacement.stream().name());
    }
}
