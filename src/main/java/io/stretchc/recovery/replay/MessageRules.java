package io.stretchc.recovery.replay;

import static io.stretchc.recovery.replay.MessageOutline.ID;
import static io.stretchc.recovery.replay.MessageOutline.KV_OPERATION;
import static io.stretchc.recovery.replay.MessageOutline.MARK;
import static io.stretchc.recovery.replay.MessageOutline.ROLLUP;
import static io.stretchc.recovery.replay.MessageOutline.SOURCE;
import static io.stretchc.recovery.replay.MessageOutline.TTL;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.recovery.mirroring.tail.ReplayOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Decides whether a saved message that the primary lacks is published, and with which headers. */
final class MessageRules {
    private static final String EXPECTED_OF_SUBJECT = "Nats-Expected-Last-Subject-Sequence";
    private static final String EXPECTED_OF_STREAM = "Nats-Expected-Last-Sequence";

    private final Destination destination;
    private final Arrivals arrivals;
    private final Replay.Choices choices;
    private final Map<String, Long> lastSaved = new HashMap<>();

    /** The digests of the messages that have no room for a mark. Only their content tells them from newer values. */
    private final Set<Long> unmarkable = new HashSet<>();

    MessageRules(Destination destination, Arrivals arrivals, List<MessageOutline> saved, Replay.Choices choices) {
        this.destination = destination;
        this.arrivals = arrivals;
        this.choices = choices;
        for (MessageOutline message : saved) {
            if (destination.isValue(message)) {
                lastSaved.put(message.subject(), message.sequence());
                if (!destination.fitsWithCondition(marked(message, headersOf(message)), message.payloadSize())) {
                    unmarkable.add(message.digest());
                }
            }
        }
    }

    ReplayDecision decide(MessageOutline message) throws QueryFault {
        if (destination.isValue(message)) {
            return decideForValue(message, headersOf(message));
        }
        if (hasExpired(message)) {
            return new ReplayDecision.Skip(ReplayOutcome.EXPIRED);
        }
        if (arrivals.wasRolledUp(message) && !choices.overwritesNewerValues()) {
            return new ReplayDecision.Skip(ReplayOutcome.SUPERSEDED);
        }
        if (arrivals.wasPassed(message) && !arrivals.wasRolledUp(message)) {
            return new ReplayDecision.Skip(ReplayOutcome.PRESENT);
        }
        return message.rollsUpStream() ? decideForRollup(message) : publish(message);
    }

    /** The rollup of a whole stream must not remove newer messages. */
    private ReplayDecision decideForRollup(MessageOutline message) throws QueryFault {
        long last = Destination.lastSequenceIn(destination.stream().readInfo());
        boolean isSafe = !arrivals.hasNewerThan(message)
                && last == destination.lastSequence()
                && destination.fitsWithCondition(marked(message, headersOf(message)), message.payloadSize());
        return isSafe
                ? publish(message, headersOf(message), headers -> headers.plus(EXPECTED_OF_STREAM, Long.toString(last)))
                : publish(message, headersOf(message).without(ROLLUP), UnaryOperator.identity());
    }

    /** The last writer wins. The condition makes the server refuse the message if an application is faster. */
    ReplayDecision decideForValue(MessageOutline message, RawHeaders headers) throws QueryFault {
        Optional<MessageOutline> current = destination.findLast(message.subject());
        boolean isSuperseded = arrivals.wasRolledUp(message)
                || current.filter(value -> isNewerValue(value, message)).isPresent();
        String revision = Long.toString(current.map(MessageOutline::sequence).orElse(0L));
        UnaryOperator<RawHeaders> condition = others -> others.plus(EXPECTED_OF_SUBJECT, revision);
        if (hasExpired(message) || message.isExpiryMarker()) {
            boolean hasOlderValue =
                    !isSuperseded && current.filter(value -> !value.isMarker()).isPresent();
            if (hasOlderValue && endsValue(message)) {
                return publish(message, asRemoval(message, headers), condition);
            }
            boolean hasNoEffect = message.isExpiryMarker() || (message.isMarker() && !hasOlderValue);
            return new ReplayDecision.Skip(hasNoEffect ? ReplayOutcome.PRESENT : ReplayOutcome.EXPIRED);
        }
        if (isSuperseded && !choices.overwritesNewerValues()) {
            return new ReplayDecision.Skip(ReplayOutcome.SUPERSEDED);
        }
        ReplayDecision decision = publish(message, headers, condition);
        return decision instanceof ReplayDecision.Publish publish
                ? new ReplayDecision.Publish(publish.subject(), publish.headers(), isSuperseded)
                : decision;
    }

    /** The marker of an expired value is about that value, which may be older than the saved one. */
    private boolean isNewerValue(MessageOutline current, MessageOutline saved) {
        return current.isNewerThan(saved)
                && !current.isExpiryMarker()
                && (current.isMarked() || !unmarkable.contains(current.digest()));
    }

    /** Returns whether an expired message had removed the earlier values of its key, so that the key has none now. */
    private boolean endsValue(MessageOutline message) {
        return destination.removesPredecessors(message)
                && (message.isMarker()
                        || (destination.isKeyValueBucket()
                                && Objects.equals(lastSaved.get(message.subject()), message.sequence())));
    }

    /** Readers take a message with this operation for a deletion, whatever its payload. */
    private static RawHeaders asRemoval(MessageOutline message, RawHeaders headers) {
        return message.isMarker() ? headers : headers.plus(KV_OPERATION, "DEL");
    }

    boolean hasExpired(MessageOutline message) {
        Duration maxAge = destination.config().maxAge();
        Instant now = destination.now();
        boolean isTooOld = !maxAge.isZero()
                && !MessageTtl.isNever(message)
                && message.time().plus(maxAge).isBefore(now);
        return !choices.includesExpired()
                && (isTooOld
                        || MessageTtl.findExpiry(message).filter(now::isAfter).isPresent());
    }

    /** Returns the headers that still apply. A TTL is shortened to what is left of it. */
    RawHeaders headersOf(MessageOutline message) {
        RawHeaders headers =
                message.headers().withoutConditions().without(SOURCE).without(SavedObjects.REPLACES);
        if (!destination.config().allowsMessageTtl()) {
            return headers.without(TTL);
        }
        Instant now = destination.now();
        return MessageTtl.findExpiry(message)
                .filter(expiry -> expiry.isAfter(now) || !choices.includesExpired())
                .map(expiry -> headers.without(TTL).plus(TTL, MessageTtl.until(expiry, now)))
                .filter(shortened -> destination.fits(shortened, message.payloadSize()))
                .orElse(headers);
    }

    /** Publishes a message that replaces nothing. */
    ReplayDecision publish(MessageOutline message) {
        return publish(message, headersOf(message), UnaryOperator.identity());
    }

    /** A message near the limit of its size keeps the condition rather than the mark, if it has room for either. */
    private ReplayDecision publish(MessageOutline message, RawHeaders headers, UnaryOperator<RawHeaders> condition) {
        RawHeaders marked = marked(message, headers);
        Stream<RawHeaders> candidates = destination.fitsWithCondition(marked, message.payloadSize())
                ? Stream.of(condition.apply(marked))
                : Stream.of(condition.apply(headers), headers, headers.without(SavedObjects.REPLACES));
        Optional<RawHeaders> fitting = candidates
                .filter(candidate -> destination.fits(candidate, message.payloadSize()))
                .findFirst();
        Optional<String> subject = destination.findInputSubject(message.subject());
        return fitting.isPresent() && subject.isPresent()
                ? new ReplayDecision.Publish(subject.get(), fitting.get(), /* overwrites= */ false)
                : new ReplayDecision.Skip(ReplayOutcome.UNACCEPTABLE);
    }

    /** The mark lets a later run find the message. With an ID, the server rejects a copy that overtakes it. */
    private static RawHeaders marked(MessageOutline message, RawHeaders headers) {
        RawHeaders withMark = headers.without(MARK).plus(MARK, message.identity());
        return message.id().isPresent() ? withMark : withMark.plus(ID, generateId(message));
    }

    /** Returns the publication for a message whose ID the primary remembers for another one. */
    ReplayDecision.Publish withOtherId(MessageOutline message, ReplayDecision.Publish publish) {
        RawHeaders withoutId = publish.headers().without(ID);
        RawHeaders replaced = withoutId.plus(ID, generateId(message));
        return new ReplayDecision.Publish(
                publish.subject(),
                destination.fits(replaced, message.payloadSize()) ? replaced : withoutId,
                publish.overwrites());
    }

    private static String generateId(MessageOutline message) {
        return "stretchc-" + message.identity().replace(' ', '-');
    }
}
