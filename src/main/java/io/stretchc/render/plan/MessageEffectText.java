package io.stretchc.render.plan;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.MessageEffect;

/**
 * The cause of a {@link MessageEffect} in words.
 *
 * @param cause a few words, for a table
 */
record MessageEffectText(String cause, String explanation) {
    static MessageEffectText of(MessageEffect effect) {
        String origin = effect.origin();
        return switch (effect.cause()) {
            case SOURCE_STARTS_LATE -> new MessageEffectText("source starts late", Messages.format("""
                Earlier messages of `%s` are not copied. If a new source has a start time, or its stream has ever deleted its
                first message, nats-server starts it at the time of the stream's last message.""", origin));
            case SOURCE_KEEPS_POSITION ->
                new MessageEffectText("source keeps its position", Messages.format("""
                Earlier messages of `%s` are not copied. A source that has run before continues where it was, whatever
                start it declares.""", origin));
            case SOURCE_STARTS_AGAIN -> new MessageEffectText("source starts again", Messages.format("""
                The stream stores duplicates of messages of `%s`. A source with another filter, transform or path to its
                origin does not take over the position of the old one.""", origin));
            case SOURCE_PRECEDES_CONSUMER -> new MessageEffectText("no interest yet", Messages.format("""
                The interest stream discards messages of `%s` that it copies before the plan has created or changed its
                consumers.""", origin));
            case SCALED_TO_ONE -> new MessageEffectText("scaled to one replica", Messages.format("""
                Some messages that `%s` receives while the stream is scaled to one replica may never be copied by this
                version of nats-server.""", origin));
            case COPYING_ENDS ->
                new MessageEffectText(
                        "copying ends",
                        Messages.format(
                                "The stream stops copying messages of `%s` that it has not received yet.", origin));
            case FILTER_WIDENED ->
                new MessageEffectText(
                        "wider filter",
                        "Earlier messages on the added subjects are never delivered, because the consumer has moved past them."
                                + (effect.outcome() == MessageEffect.Outcome.STRANDED
                                        ? " They can be lost within seconds: nats-server deletes them as if they were acknowledged."
                                        : ""));
            case FILTER_NARROWED ->
                new MessageEffectText(
                        "narrower filter", "Unprocessed messages on the removed subjects are not delivered.");
            case CONSUMER_RECREATED ->
                new MessageEffectText(
                        "consumer is recreated",
                        effect.outcome() == MessageEffect.Outcome.REPEATED
                                ? "The new consumer delivers messages that the old one has moved past."
                                : "The new consumer does not deliver all messages that the old one has left.");
            case CONSUMER_DELETED ->
                new MessageEffectText(
                        "consumer is deleted",
                        "Its messages stay in the work queue, and no other consumer matches them.");
            case GROUP_CHANGED ->
                new MessageEffectText(
                        "other deliver_group",
                        "Delivery stops until the consumer has a new leader, because its leader keeps waiting for subscribers of the old group.");
            case DELIVERIES_LIMITED ->
                new MessageEffectText(
                        "lower max_deliver",
                        "Unacknowledged messages that have reached the new limit are not delivered again.");
            case PAYLOADS_OMITTED ->
                new MessageEffectText("headers only", "Unprocessed messages are delivered without their payloads.");
            case ACKS_EXPIRE ->
                new MessageEffectText(
                        "acks expire sooner",
                        "Messages that clients are still processing can be delivered again at once.");
        };
    }
}
