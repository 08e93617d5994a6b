package io.stretchc.lab.load;

import io.stretchc.lab.ledger.ApplicationCall;
import io.stretchc.lab.ledger.ApplicationCall.Kind;
import io.stretchc.lab.ledger.CallResult;
import io.stretchc.lab.ledger.ReadMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Chooses the calls of one application from a seed, and from what the application believes its stream to contain. The
 * audit does not use that belief.
 */
final class CallChooser {

    /** The subject of the messages that outlive the batches. */
    private static final String KEPT = "kept";

    private static final String NOTE = "note.";
    private static final String LEASE = "lease.";
    private static final int MIN_KEPT = 3;
    private static final int MAX_KEPT = 6;
    private static final int BATCH_SIZE = 6;
    private static final int MAX_EVENTS = 24;
    private static final int KEYS = 6;
    private static final int OBJECTS = 4;
    private static final int TTL_SECONDS = 3;

    private final CheckedStream stream;
    private final SplittableRandom random;
    private final List<ReadMessage> known = new ArrayList<>();
    private final Set<Long> processed = new HashSet<>();
    private final Set<Long> expiring = new HashSet<>();

    /** The values that were erased in a parked stream. Deleting them once more would hide that they have returned. */
    private final Set<Long> erasedWhileParked = new HashSet<>();

    private long lastValue;
    private int batch;
    private int reconnects;

    CallChooser(CheckedStream stream, SplittableRandom random) {
        this.stream = stream;
        this.random = random;
    }

    ApplicationCall next() {
        return switch (stream) {
            case EVENTS -> nextEvent();
            case MAX_MSGS, MAX_BYTES -> nextWithinLimits();
            case PER_SUBJECT -> isChosen(15) ? lease(Kind.PUBLISH) : nextWithinLimits();
            case MAX_AGE -> nextAging();
            case SETTINGS -> purgeFirst(this::isNote).orElseGet(this::nextSetting);
            case LOCKS -> purgeFirst(this::isNote).orElseGet(this::nextLock);
            case FILES -> nextObject();
        };
    }

    /** Returns a write to a new subject, which replaces nothing. */
    ApplicationCall nextNote() {
        Kind kind = switch (stream.type()) {
            case STREAM -> Kind.PUBLISH;
            case BUCKET -> Kind.PUT_KEY;
            case OBJECT_STORE -> Kind.PUT_OBJECT;
        };
        return write(kind, NOTE + (lastValue + 1));
    }

    /** Returns the next call of a clean-up job, which goes on whether or not the stream accepts writes. */
    Optional<ApplicationCall> nextCleanUp() {
        return switch (stream) {
            case MAX_MSGS, MAX_BYTES, PER_SUBJECT -> eraseOneOf(known);
            default -> Optional.empty();
        };
    }

    private Optional<ApplicationCall> eraseOneOf(List<ReadMessage> messages) {
        List<ReadMessage> oldest = messagesOf(KEPT).stream().limit(MIN_KEPT).toList();
        List<ReadMessage> erasable = messages.stream()
                .filter(message -> !oldest.contains(message) && !erasedWhileParked.contains(message.value()))
                .toList();
        return erasable.isEmpty() ? Optional.empty() : Optional.of(erase(oneOf(erasable)));
    }

    private ApplicationCall nextEvent() {
        return known.stream()
                .filter(message -> known.size() > MAX_EVENTS && processed.contains(message.value()))
                .findFirst()
                .map(CallChooser::erase)
                .orElseGet(() -> write(Kind.PUBLISH, "event"));
    }

    private ApplicationCall nextWithinLimits() {
        List<ReadMessage> kept = messagesOf(KEPT);
        if (kept.size() < MIN_KEPT) {
            return write(Kind.PUBLISH, KEPT);
        }
        boolean isFull = kept.size() >= MAX_KEPT;
        if (messagesOf("batch." + batch).size() >= BATCH_SIZE) {
            batch++;
        }
        String current = "batch." + batch;
        return purgeFirst(message -> !List.of(KEPT, current).contains(message.subject())
                        && !erasedWhileParked.contains(message.value()))
                .or(() -> isFull || isChosen(15) ? eraseOneOf(kept) : Optional.empty())
                .orElseGet(() -> write(Kind.PUBLISH, !isFull && isChosen(30) ? KEPT : current));
    }

    private ApplicationCall nextAging() {
        String subject = "sensor." + random.nextInt(KEYS);
        if (isChosen(94)) {
            return write(Kind.PUBLISH, subject);
        }
        return ApplicationCall.of(Kind.PURGE, isChosen(25) ? "" : subject, 0);
    }

    private ApplicationCall nextSetting() {
        String key = chooseName("key.", KEYS);
        ReadMessage current = findCurrent(key).orElse(null);
        if (current == null || isChosen(35)) {
            return write(Kind.PUT_KEY, key);
        }
        if (isChosen(65)) {
            return write(Kind.COMPARE_AND_SET, key).withTarget(current.sequence());
        }
        return ApplicationCall.of(oneOf(List.of(Kind.DELETE_KEY, Kind.PURGE_KEY, Kind.PURGE)), key, 0);
    }

    /** A key that is about to expire is left alone, because the server's marker could overtake the new value. */
    private ApplicationCall nextLock() {
        String key = chooseName("lock.", KEYS);
        ReadMessage current = findCurrent(key).orElse(null);
        if (current == null) {
            return write(Kind.CREATE_KEY, key).withTtl(isChosen(10) ? TTL_SECONDS : 0);
        }
        if (expiring.contains(current.value()) || isChosen(25)) {
            return isChosen(50) ? lease(Kind.CREATE_KEY) : write(Kind.PUT_KEY, "holder");
        }
        return isChosen(70) ? write(Kind.PUT_KEY, key) : ApplicationCall.of(Kind.PURGE_KEY, key, 0);
    }

    private ApplicationCall nextObject() {
        String name = known.stream()
                .filter(message -> isNote(message) && !message.isDeletion())
                .map(ReadMessage::subject)
                .findFirst()
                .orElseGet(() -> chooseName("file.", OBJECTS));
        long current = findCurrent(name).map(ReadMessage::value).orElse(0L);
        boolean isRemoved = current != 0 && (name.startsWith(NOTE) || isChosen(25));
        return (isRemoved ? ApplicationCall.of(Kind.DELETE_OBJECT, name, 0) : write(Kind.PUT_OBJECT, name))
                .withTarget(current);
    }

    /** Half of the names are used with one connection only, so that their values stay as an operation has left them. */
    private String chooseName(String prefix, int count) {
        int number = random.nextInt(count);
        return prefix + number + (number % 2 == 0 ? "" : "." + reconnects);
    }

    private ApplicationCall lease(Kind kind) {
        return write(kind, LEASE + (lastValue + 1)).withTtl(TTL_SECONDS);
    }

    private ApplicationCall write(Kind kind, String subject) {
        return ApplicationCall.of(kind, subject, ++lastValue);
    }

    private static ApplicationCall erase(ReadMessage message) {
        return ApplicationCall.of(Kind.ERASE, message.subject(), message.value())
                .withTarget(message.sequence());
    }

    private Optional<ApplicationCall> purgeFirst(Predicate<ReadMessage> isObsolete) {
        return known.stream()
                .filter(isObsolete)
                .findFirst()
                .map(message -> ApplicationCall.of(Kind.PURGE, message.subject(), 0));
    }

    private boolean isNote(ReadMessage message) {
        return message.subject().startsWith(NOTE);
    }

    private List<ReadMessage> messagesOf(String subject) {
        return known.stream()
                .filter(message -> message.subject().equals(subject))
                .toList();
    }

    private Optional<ReadMessage> findCurrent(String key) {
        return messagesOf(key).stream().reduce((older, newer) -> newer).filter(message -> !message.isDeletion());
    }

    private boolean isChosen(int percentChance) {
        return random.nextInt(100) < percentChance;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns some of the unacknowledged values, in any order. */
    List<Long> chooseAcknowledgements(Collection<Long> held) {
        var chosen = new ArrayList<Long>();
        held.stream()
                .filter(value -> isChosen(60))
                .forEach(value -> chosen.add(random.nextInt(chosen.size() + 1), value));
        return chosen;
    }

    void learnErasedWhileParked(long value) {
        erasedWhileParked.add(value);
    }

    void learnReconnect() {
        reconnects++;
        batch++;
    }

    void learn(List<ReadMessage> reading) {
        known.clear();
        reading.stream().filter(message -> !message.subject().startsWith(LEASE)).forEach(known::add);
    }

    void learn(ApplicationCall call, CallResult result) {
        if (call.ttlSeconds() > 0) {
            expiring.add(call.value());
        }
        if (!result.is(CallResult.Outcome.ACKNOWLEDGED)
                || call.subject().startsWith(LEASE)
                || stream == CheckedStream.MAX_AGE) {
            return;
        }
        switch (call.kind()) {
            case START_UP -> {}
            case ACKNOWLEDGE -> processed.add(call.value());
            case ERASE -> known.removeIf(message -> message.sequence() == call.target());
            case PUBLISH -> known.add(new ReadMessage(call.subject(), call.value(), result.sequence()));
            case PURGE, DELETE_KEY, PURGE_KEY, DELETE_OBJECT -> known.removeAll(messagesOf(call.subject()));
            case PUT_KEY, CREATE_KEY, COMPARE_AND_SET, PUT_OBJECT -> {
                known.removeAll(messagesOf(call.subject()));
                known.add(new ReadMessage(call.subject(), call.value(), result.sequence()));
            }
        }
    }
}
