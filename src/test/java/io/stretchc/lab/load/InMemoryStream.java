package io.stretchc.lab.load;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.lab.ledger.ApplicationCall;
import io.stretchc.lab.ledger.CallResult;
import io.stretchc.lab.ledger.ReadMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A stream with its consumer and its standby, written without the rules of the audit, into which tests plant faults. */
final class InMemoryStream implements ContentTransport {

    /** What becomes of a call that gets no answer. */
    enum Silence {
        APPLIED,
        DROPPED
    }

    private record Message(String subject, long value, long sequence, boolean isRollup, long expiresAt) {
        Message withSequence(long other) {
            return new Message(subject, value, other, isRollup, expiresAt);
        }
    }

    private final CheckedStream stream;
    private final LongSupplier clock;
    private final List<Message> appended = new ArrayList<>();
    private final List<Message> removed = new ArrayList<>();
    private final List<Message> expired = new ArrayList<>();
    private final Set<Long> acknowledged = new HashSet<>();
    private final SortedMap<String, String> settings = new TreeMap<>(Map.of("retention", "limits"));
    private List<Message> messages = new ArrayList<>();
    private List<Message> atCheckpoint = List.of();
    private List<Message> atCut = List.of();
    private List<Message> tail = List.of();
    private long lastSequence;
    private long checkpointSequence;
    private long cutSequence;
    private @Nullable Silence silence;
    private boolean hasMoved;
    private boolean isParked;
    private boolean expires = true;

    InMemoryStream(CheckedStream stream, LongSupplier clock) {
        this.stream = stream;
        this.clock = clock;
    }

    @Override
    public boolean reconnect() {
        boolean result = hasMoved;
        hasMoved = false;
        return result;
    }

    @Override
    public void requireOpen() throws QueryFault {
        if (isParked) {
            throw QueryFault.lost("parked");
        }
    }

    @Override
    public CallResult send(ApplicationCall call) {
        Silence fault = silence;
        silence = null;
        CallResult result = fault == Silence.DROPPED ? CallResult.acknowledged(0) : apply(call);
        return fault == null ? result : CallResult.unanswered("timeout");
    }

    private CallResult apply(ApplicationCall call) {
        String subject = call.subject();
        long revision = messages.stream()
                .filter(m -> m.subject().equals(subject))
                .mapToLong(Message::sequence)
                .max()
                .orElse(0);
        if ((call.kind() == ApplicationCall.Kind.COMPARE_AND_SET && revision != call.target())
                || (call.kind() == ApplicationCall.Kind.START_UP && settings.size() > 1)) {
            return CallResult.rejected("refused");
        }
        switch (call.kind()) {
            case START_UP -> {}
            case ACKNOWLEDGE -> acknowledged.add(call.value());
            case PURGE -> remove(m -> subject.isEmpty() || m.subject().equals(subject));
            case ERASE -> remove(m -> m.sequence() == call.target());
            case DELETE_KEY -> store(message(call, subject));
            case PURGE_KEY -> store(rollup(subject, ReadMessage.DELETED));
            case PUT_OBJECT, DELETE_OBJECT -> {
                for (int i = 0; call.value() != ReadMessage.DELETED && i < ApplicationCall.OBJECT_CHUNKS; i++) {
                    store(message(call, ApplicationCall.chunkSubject(call.value(), i)));
                }
                store(rollup(subject, call.value()));
                remove(m -> m.subject().startsWith("chunk." + call.target() + "."));
            }
            case PUBLISH, PUT_KEY, CREATE_KEY, COMPARE_AND_SET -> {
                store(message(call, subject));
                return CallResult.acknowledged(lastSequence);
            }
        }
        return CallResult.acknowledged(0);
    }

    private Message message(ApplicationCall call, String subject) {
        int seconds = call.ttlSeconds() > 0 ? call.ttlSeconds() : stream.maxAgeSeconds();
        long expiresAt = seconds == 0
                ? Long.MAX_VALUE
                : clock.getAsLong() + Duration.ofSeconds(seconds).toNanos();
        return new Message(subject, call.value(), 0, /* isRollup= */ false, expiresAt);
    }

    private static Message rollup(String subject, long value) {
        return new Message(subject, value, 0, /* isRollup= */ true, Long.MAX_VALUE);
    }

    private void store(Message message) {
        Message stored = message.withSequence(++lastSequence);
        appended.add(stored);
        append(stored);
    }

    private void append(Message message) {
        if (message.isRollup()) {
            remove(m -> m.subject().equals(message.subject()));
        }
        messages.add(message);
        limit(m -> m.subject().equals(message.subject()), stream.maxPerSubject());
        limit(m -> true, stream.beginAt(0).capacity());
    }

    private void limit(Predicate<Message> scope, int limit) {
        List<Message> inScope = messages.stream().filter(scope).toList();
        if (limit > 0 && inScope.size() > limit) {
            remove(inScope.subList(0, inScope.size() - limit)::contains);
        }
    }

    private void remove(Predicate<Message> isRemoved) {
        messages.stream().filter(isRemoved).forEach(removed::add);
        messages.removeIf(isRemoved);
    }

    @Override
    public List<Long> fetch() {
        return messages.stream()
                .map(Message::value)
                .filter(value -> !acknowledged.contains(value))
                .toList();
    }

    @Override
    public boolean isConsumerDone() {
        return fetch().isEmpty();
    }

    @Override
    public List<ReadMessage> readMessages() {
        List<Message> due = messages.stream()
                .filter(m -> expires && m.expiresAt() <= clock.getAsLong())
                .toList();
        expired.addAll(due);
        messages.removeAll(due);
        return messages.stream()
                .map(m -> new ReadMessage(m.subject(), m.value(), m.sequence()))
                .toList();
    }

    @Override
    public void requireReadable(List<ReadMessage> read) {}

    @Override
    public SortedMap<String, String> readSettings() {
        return new TreeMap<>(settings);
    }

    // What may happen

    void leaveNextCallUnanswered(Silence how) {
        silence = how;
    }

    /** Parks the stream, with a standby that has all its deletions so far. */
    void park() {
        cutLink();
        isParked = true;
        silence = Silence.DROPPED;
    }

    /** Opens the standby, and returns the action that repeats the deletions of the parked stream there. */
    Runnable switchOver() {
        List<Message> erased = atCut.stream().filter(m -> !messages.contains(m)).toList();
        isParked = false;
        returnToCut();
        return () -> remove(erased::contains);
    }

    void checkpoint() {
        atCheckpoint = List.copyOf(messages);
        checkpointSequence = lastSequence;
    }

    void cutLink() {
        atCut = List.copyOf(messages);
        cutSequence = lastSequence;
    }

    void failOver() {
        tail = messages.stream().filter(m -> m.sequence() > cutSequence).toList();
        tail.forEach(m -> acknowledged.remove(m.value()));
        messages = new ArrayList<>(atCheckpoint);
        appended.stream()
                .filter(m -> m.sequence() > checkpointSequence && m.sequence() <= cutSequence)
                .forEach(this::append);
        lastSequence = cutSequence;
        hasMoved = true;
    }

    /** Does what a replica does that has missed the last calls, and becomes the leader. */
    void returnToCut() {
        messages = new ArrayList<>(atCut);
        lastSequence = cutSequence;
        hasMoved = true;
    }

    /** Elects a replica whose timer is late. It has the last message that expired, and keeps it until it is told. */
    void electReplicaWithLastExpired() {
        stopExpiring();
        resurrect(expired.remove(expired.size() - 1));
    }

    void resumeExpiring() {
        expires = true;
    }

    void replay() {
        if (stream.type() == CheckedStream.Type.STREAM) {
            tail.forEach(this::store);
            return;
        }
        Set<String> newer = messages.stream()
                .filter(m -> m.sequence() > cutSequence)
                .map(Message::subject)
                .collect(Collectors.toSet());
        for (Message saved : tail) {
            if (!isChunk(saved) && !newer.contains(saved.subject())) {
                List<Long> replaced = messages.stream()
                        .filter(m -> m.subject().equals(saved.subject()))
                        .map(Message::value)
                        .toList();
                tail.stream()
                        .filter(m -> isChunk(m) && m.value() == saved.value())
                        .forEach(this::store);
                store(saved);
                remove(m -> isChunk(m) && replaced.contains(m.value()));
            }
        }
    }

    private static boolean isChunk(Message message) {
        return message.subject().startsWith("chunk.");
    }

    // Faults

    void replayWithoutLooking() {
        tail.forEach(this::store);
    }

    void switchToMirrorWithoutDeletions() {
        messages = new ArrayList<>();
        appended.forEach(this::append);
        hasMoved = true;
    }

    void resurrectFirstRemoved() {
        resurrect(removed.get(0));
    }

    void resurrectLastRemoved() {
        resurrect(removed.get(removed.size() - 1));
    }

    void resurrectFirstExpired() {
        stopExpiring();
        resurrect(expired.remove(0));
    }

    private void resurrect(Message message) {
        messages.add(message);
        messages.sort(Comparator.comparingLong(Message::sequence));
    }

    void loseFirst() {
        messages.remove(0);
    }

    void repeatFirst() {
        store(messages.get(0));
    }

    void skipUnacknowledged() {
        acknowledged.addAll(fetch());
    }

    void forgetAcknowledgements() {
        acknowledged.clear();
    }

    void shiftSequences() {
        messages.replaceAll(m -> m.withSequence(m.sequence() + 1));
        lastSequence++;
    }

    void stopExpiring() {
        expires = false;
    }

    void addMetadata() {
        settings.put("metadata.stretchc.epoch", "1");
    }
}
