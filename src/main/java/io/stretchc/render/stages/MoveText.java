package io.stretchc.render.stages;

import io.stretchc.language.topology.AccountName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.stages.replace.AccountMove;
import io.stretchc.recovery.stages.replace.StreamReplacement;
import java.util.ArrayList;
import java.util.List;

/** Says what the clients of a stream notice when it moves to another account. */
record MoveText(StreamReplacement replacement, AccountMove move) {
    /**
     * Returns the sentences about writers and readers.
     *
     * @param copySeconds how long it may take to copy and compare the stream once
     */
    List<String> sentences(long copySeconds) {
        var sentences = new ArrayList<String>();
        sentences.add(Messages.format("""
                Writers wait while its archive passes through the temporary directory of `apply` and is compared. That time \
                grows with its size, and is an estimated %s s. They get "no responders", and must repeat the message in account \
                `%s`; one that is published without an acknowledgement is not stored.""", copySeconds, replacement.stream().account()));
        if (move.isThroughTemporary()) {
            sentences.add("""
                    Before and after that, a mirror copies it. A temporary stream acknowledges the messages meanwhile, and \
                    rejects `Nats-Expected-Stream`.""");
        }
        if (move.holdSeconds() > 0) {
            sentences.add(Messages.format("""
                    Its consumers are paused up to %s s earlier, until its duplicate window has no IDs of messages that they \
                    have removed.""", move.holdSeconds()));
        }
        sentences.add(Messages.format(
                "Readers wait for an estimated %s s, and must then use `%s`.",
                move.holdSeconds() + copySeconds * (move.isThroughTemporary() ? 2 : 1),
                replacement.stream().path()));
        if (move.formerAccount().equals(AccountName.GLOBAL.text())) {
            sentences.add(
                    "No server may restart until it has moved: beside another account, that server would no longer serve it.");
        }
        return sentences;
    }
}
