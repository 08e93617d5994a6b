package io.stretchc.recovery.plan.warning;

import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;

/** What a plan may do to consumers and their subscribers. */
public sealed interface ConsumerWarning extends PlanWarning {
    record ConsumerMayStall(String consumer, StreamId stream) implements ConsumerWarning {
        @Override
        public String text() {
            return Messages.format("""
                Consumer `%s` of stream `%s` can stall after its next leader election: on this version, a new filter
                keeps its followers from noticing new messages. Restart the servers after this plan, with `plan
                --restart`.""", consumer, stream);
        }
    }

    record SubscribersMustStop(String consumer, StreamId stream) implements ConsumerWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stop the subscribers of consumer `%s` of stream `%s` before you apply this plan. nats-server rejects
                a new `deliver_subject` while the old one has subscribers.""", consumer, stream);
        }
    }

    record ConsumerMayExpire(String consumer, StreamId stream, boolean hasInterestRetention, long thresholdNanos)
            implements ConsumerWarning {
        @Override
        public String text() {
            String messages = hasInterestRetention ? " and the messages that only it needs" : "";
            return Messages.format("""
                Consumer `%s` of stream `%s` will be deleted, with its position%s, once no client has used it for
                %s. Check that its clients run.""", consumer, stream, messages, ConfNormalizer.formatNanos(thresholdNanos));
        }
    }

    record ConsumersMayRedeliver() implements ConsumerWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                Consumers of these streams may have lost their positions. Prepare their applications for redelivered
                messages.""");
        }
    }
}
