package io.stretchc.lab.ledger;

import io.stretchc.lab.ledger.ExpectedMessage.Presence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The messages that the calls of an application imply, oldest first. Any other message must be absent. The rules are
 * those that NATS documents for one stream; nothing here knows how replicas or mirrors work.
 */
record ExpectedContents(ApplicationEntry.Began limits, List<ExpectedMessage> messages) {

    /** Returns the messages that a call writes, in their order. */
    List<ExpectedMessage> writesOf(ApplicationEntry.Called called) {
        if (called.result().is(CallResult.Outcome.REJECTED)) {
            return List.of();
        }
        ApplicationCall call = called.call();
        return switch (call.kind()) {
            case START_UP, PURGE, ERASE, ACKNOWLEDGE -> List.of();
            case PUBLISH, PUT_KEY, CREATE_KEY, COMPARE_AND_SET ->
                List.of(write(called, call.subject(), call.value(), 0));
            case DELETE_KEY, PURGE_KEY, DELETE_OBJECT -> List.of(write(called, call.subject(), ReadMessage.DELETED, 0));
            case PUT_OBJECT ->
                IntStream.rangeClosed(0, ApplicationCall.OBJECT_CHUNKS)
                        .mapToObj(i -> write(
                                called,
                                i < ApplicationCall.OBJECT_CHUNKS
                                        ? ApplicationCall.chunkSubject(call.value(), i)
                                        : call.subject(),
                                call.value(),
                                i))
                        .toList();
        };
    }

    private ExpectedMessage write(ApplicationEntry.Called called, String subject, long value, int index) {
        boolean isRollup = switch (called.call().kind()) {
            case PURGE_KEY, PUT_OBJECT, DELETE_OBJECT -> true;
            default -> false;
        };
        int seconds = called.call().ttlSeconds() > 0 ? called.call().ttlSeconds() : limits.maxAgeSeconds();
        long lifetime = Duration.ofSeconds(seconds).toNanos();
        return new ExpectedMessage(
                subject,
                value,
                called.result().sequence(),
                called.at() + index,
                isRollup,
                seconds == 0
                        ? ExpectedMessage.Expiry.NEVER
                        : new ExpectedMessage.Expiry(called.at() + lifetime, called.endedAt() + lifetime),
                called.result().is(CallResult.Outcome.ACKNOWLEDGED) ? Presence.CERTAIN : Presence.POSSIBLE);
    }

    /**
     * Returns the contents after a call.
     *
     * @param writesKeptUntil a loss may have undone the writes after this position
     * @param removalsKeptUntil a loss may have undone the purges and erasures that ended after this time
     */
    ExpectedContents after(ApplicationEntry.Called called, long writesKeptUntil, long removalsKeptUntil) {
        ExpectedContents contents = this;
        for (ExpectedMessage write : writesOf(called)) {
            contents = contents.append(write.position() <= writesKeptUntil ? write : write.inDoubt());
        }
        if (called.result().is(CallResult.Outcome.REJECTED)) {
            return contents;
        }
        boolean isCertain =
                called.result().is(CallResult.Outcome.ACKNOWLEDGED) && called.endedAt() <= removalsKeptUntil;
        return contents.remove(removedBy(called.call()), isCertain ? Presence.CERTAIN : Presence.POSSIBLE);
    }

    static Predicate<ExpectedMessage> removedBy(ApplicationCall call) {
        return message -> switch (call.kind()) {
            case PURGE -> call.subject().isEmpty() || message.subject().equals(call.subject());
            case ERASE -> message.sequence() == call.target();
            case PUT_OBJECT, DELETE_OBJECT -> message.isChunk() && message.value() == call.target();
            default -> false;
        };
    }

    ExpectedContents remove(Predicate<ExpectedMessage> isRemoved, Presence removal) {
        var left = new ArrayList<ExpectedMessage>();
        for (ExpectedMessage message : messages) {
            if (!isRemoved.test(message)) {
                left.add(message);
            } else if (removal == Presence.POSSIBLE) {
                left.add(message.inDoubt());
            }
        }
        return new ExpectedContents(limits, left);
    }

    /** Adds a message, and applies the limits. */
    ExpectedContents append(ExpectedMessage write) {
        Predicate<ExpectedMessage> hasSubject = message -> message.subject().equals(write.subject());
        ExpectedContents before = write.replacesSubject() ? remove(hasSubject, write.presence()) : this;
        ExpectedContents added = new ExpectedContents(
                        limits,
                        Stream.concat(before.messages.stream(), Stream.of(write))
                                .toList())
                .discardOldest(ExpectedMessage::isCertain, hasSubject, limits.perSubject(), Presence.CERTAIN)
                .discardOldest(message -> true, hasSubject, limits.perSubject(), Presence.POSSIBLE);
        return added.discardOldest(message -> true, message -> true, limits.capacity(), Presence.POSSIBLE);
    }

    /** Removes the messages in a scope that are followed by as many counted ones as a limit allows. */
    private ExpectedContents discardOldest(
            Predicate<ExpectedMessage> isCounted, Predicate<ExpectedMessage> isInScope, int limit, Presence removal) {
        if (limit == 0) {
            return this;
        }
        var discarded = new HashSet<ExpectedMessage>();
        int newer = 0;
        for (int i = messages.size() - 1; i >= 0; i--) {
            ExpectedMessage message = messages.get(i);
            if (isInScope.test(message)) {
                if (newer >= limit) {
                    discarded.add(message);
                }
                newer += isCounted.test(message) ? 1 : 0;
            }
        }
        return remove(discarded::contains, removal);
    }
}
