package io.stretchc.recovery.replay;

import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.recovery.mirroring.tail.ReplayOutcome;

/** What is to be done with a saved message. */
sealed interface ReplayDecision {
    ReplayOutcome outcome();

    record Skip(ReplayOutcome outcome) implements ReplayDecision {}

    /**
     * The message is published.
     *
     * @param subject the one to publish to, before any transform
     * @param overwrites whether it replaces a newer value
     */
    record Publish(String subject, RawHeaders headers, boolean overwrites) implements ReplayDecision {
        @Override
        public ReplayOutcome outcome() {
            return ReplayOutcome.REPLAYED;
        }

        boolean isMarked() {
            return headers.find(MessageOutline.MARK).isPresent();
        }
    }
}
