package io.stretchc.recovery.stages.replace.simulate;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.RecentIds;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import io.stretchc.recovery.stages.replace.run.AccountStreams;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;

/** One account of a {@link SimulatedParts}. All replicas are current, and no message is within a duplicate window. */
record SimulatedAccount(SimulatedParts cluster, String account, Clock clock) implements AccountStreams {
    private StreamId idOf(String stream) {
        return new StreamId(account, stream);
    }

    private SimulatedPart require(String stream) throws QueryFault {
        return cluster.require(idOf(stream));
    }

    private NavigableSet<Long> findBetween(String stream, long first, long last) throws QueryFault {
        return require(stream).messages.subSet(first, true, Math.max(first, last + 1), false);
    }

    @Override
    public Optional<Reading> find(String stream) {
        return Optional.ofNullable(cluster.streams().get(idOf(stream)))
                .map(found -> new Reading(found.form, found.lastSequence, /* bytes= */ 0, Instant.EPOCH, clock.now()));
    }

    @Override
    public boolean hasMessageBetween(String stream, long first, long last) throws QueryFault {
        return !findBetween(stream, first, last).isEmpty();
    }

    @Override
    public boolean isFullyReplicated(String stream) {
        return find(stream).isPresent();
    }

    @Override
    public boolean isCopied(String stream) {
        return cluster.streams().entrySet().stream()
                .anyMatch(other -> other.getKey().account().equals(account)
                        && other.getValue().form.isMirror()
                        && other.getValue().form.isCopyOf(stream));
    }

    @Override
    public boolean endsAt(String stream, long sequence) throws QueryFault {
        return require(stream).lastSequence == sequence;
    }

    @Override
    public Optional<Long> findSince(String stream, Instant time) {
        return Optional.empty();
    }

    @Override
    public List<MessageReading> readMessages(String stream, long first, long last) throws QueryFault {
        return findBetween(stream, first, last).stream()
                .map(sequence -> new MessageReading(sequence, Instant.EPOCH, Optional.empty()))
                .toList();
    }

    @Override
    public List<String> listSubjects(String stream) {
        return List.of();
    }

    @Override
    public StoredSequences readSequences(String stream) throws QueryFault {
        SimulatedPart found = require(stream);
        SequenceSet stored = found.stored();
        return new StoredSequences(
                stored,
                Optional.of(SequenceSet.EMPTY),
                /* leaderSince= */ Optional.empty(),
                found.lastSequence,
                new StoredSequences.Usage(
                        stored.isEmpty() ? found.lastSequence + 1 : stored.first(), stored.size(), /* bytes= */ 0),
                clock.now());
    }

    @Override
    public OptionalLong findUncopied(String stream, StreamId copy, long first, long last) throws QueryFault {
        NavigableSet<Long> copied = cluster.require(copy).messages;
        return findBetween(stream, first, last).stream()
                .filter(sequence -> !copied.contains(sequence))
                .mapToLong(Long::longValue)
                .findFirst();
    }

    @Override
    public RecentIds readMessageIds(String copy, String origin) {
        return RecentIds.NONE;
    }

    @Override
    public List<String> listConsumers(String stream) throws QueryFault {
        return List.copyOf(require(stream).consumers.keySet());
    }

    @Override
    public Optional<ConsumerReading> findConsumer(String stream, String consumer) throws QueryFault {
        return Optional.ofNullable(require(stream).consumers.get(consumer))
                .map(found -> new ConsumerReading(
                        found,
                        !ReplacementForm.isInternalConsumer(consumer, found.config()),
                        /* awaitsAcknowledgements= */ false));
    }

    @Override
    public void create(ReplacementForm stream) throws QueryFault {
        cluster.create(idOf(stream.name()), new SimulatedPart(stream));
    }

    @Override
    public void update(ReplacementForm stream) throws QueryFault {
        cluster.update(idOf(stream.name()), stream);
    }

    @Override
    public void delete(String stream) {
        cluster.delete(idOf(stream));
    }

    @Override
    public void removeMessages(String stream, SequenceSet unwanted, SequenceSet stored) throws QueryFault {
        require(stream).messages.removeIf(unwanted::contains);
        cluster.recordChange();
    }

    @Override
    public void purge(String stream, String filter, long lastSequence) throws QueryFault {
        findBetween(stream, 0, lastSequence).clear();
        cluster.recordChange();
    }

    @Override
    public Optional<String> registerMessageIds(String copy, String origin, RecentIds known, long minLastSequence) {
        return Optional.empty();
    }

    @Override
    public void createConsumer(String stream, String consumer, String config) throws QueryFault {
        if (findConsumer(stream, consumer).isEmpty()) {
            require(stream).put(consumer, config, 0);
            cluster.recordChange();
        }
    }

    @Override
    public void updateConsumer(String stream, SiteConsumer consumer, String config) throws QueryFault {
        SiteConsumer existing = require(stream).consumers.get(consumer.name());
        if (existing != null && !existing.config().equals(config)) {
            require(stream).put(consumer.name(), config, existing.ackFloor().orElseThrow());
            cluster.recordChange();
        }
    }

    @Override
    public void resetConsumer(String stream, String consumer, long ackFloor) throws QueryFault {
        require(stream)
                .put(
                        consumer,
                        findConsumer(stream, consumer).orElseThrow().consumer().config(),
                        ackFloor);
        cluster.recordChange();
    }

    @Override
    public void deleteConsumer(String stream, String consumer) throws QueryFault {
        require(stream).consumers.remove(consumer);
        cluster.recordChange();
    }
}
