package io.stretchc.recovery.stages.replace.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawStream;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.replace.ConsumerStart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Gives the copy of a stream the durable consumers of its origin. They are paused until the replacement is complete.
 *
 * @param origins the streams in the account of the origin
 */
record ConsumerHandover(AccountStreams origins, String origin, ReplacementSession session, String copy) {
    /** Tells a copy from a consumer that a client has created. */
    private static final String COPY_KEY = "stretchc.copied_from";

    /** What is not acknowledged by then is delivered again. */
    private static final Duration ACKNOWLEDGEMENT_TIME = Duration.ofSeconds(3);

    ConsumerHandover(ReplacementSession session, String origin, String copy) {
        this(session.streams(), origin, session, copy);
    }

    /** Pauses the consumers of the origin, and copies their final positions. */
    void handOver() throws ApplyFailure, QueryFault {
        List<String> copied;
        List<String> present = listDurableNames();
        do {
            copied = present;
            pauseOriginals();
            copyPositions();
            present = listDurableNames();
        } while (!copied.containsAll(present));
        if (session.require(copy).form().isWorkQueue() && !isFromWorkQueue()) {
            removeAcknowledged();
        }
        for (AccountStreams.ConsumerReading unused : readDurable(session.streams(), copy)) {
            if (!present.contains(unused.consumer().name()) && isCopy(unused.consumer())) {
                session.streams().deleteConsumer(copy, unused.consumer().name());
            }
        }
    }

    /** Pauses the consumers of the origin, and waits a little for their acknowledgements. */
    void pauseOriginals() throws ApplyFailure, QueryFault {
        for (AccountStreams.ConsumerReading original : readOriginals()) {
            pause(origins, origin, original.consumer());
        }
        session.tryFor(
                ACKNOWLEDGEMENT_TIME,
                () -> readOriginals().stream().anyMatch(AccountStreams.ConsumerReading::awaitsAcknowledgements)
                        ? Optional.of("messages await their acknowledgements")
                        : Optional.empty());
    }

    /** A work queue has only what its consumers still need, so they need no position. */
    private boolean isFromWorkQueue() throws QueryFault {
        return origins.find(origin).filter(found -> found.form().isWorkQueue()).isPresent();
    }

    /** A consumer of a work queue starts with the first message, so its position is what the queue has removed. */
    private void removeAcknowledged() throws ApplyFailure, QueryFault {
        for (AccountStreams.ConsumerReading original : readOriginals()) {
            long floor = original.consumer().ackFloor().orElseThrow();
            List<String> filters = ConsumerSpec.filtersOf(
                    new StreamSettings(original.consumer().config())::get);
            for (String filter : filters.isEmpty() ? List.of(RawStream.ALL_SUBJECTS) : filters) {
                if (floor > 0) {
                    session.streams().purge(copy, filter, floor);
                }
            }
        }
    }

    /** Creates or updates the copies. A position that the stream has not reached yet is left to a later call. */
    void copyPositions() throws ApplyFailure, QueryFault {
        copyPositionsOf(readOriginals());
    }

    void copyPositionsOf(List<AccountStreams.ConsumerReading> originals) throws ApplyFailure, QueryFault {
        AccountStreams.Reading stream = session.require(copy);
        var start = new ConsumerStart(session.version());
        boolean isFromWorkQueue = isFromWorkQueue();
        for (AccountStreams.ConsumerReading reading : originals) {
            SiteConsumer original = reading.consumer();
            long floor = Math.max(original.ackFloor().orElseThrow(), original.startSequence() - 1);
            if (stream.form().isWorkQueue() || isFromWorkQueue) {
                provide(
                        original.name(),
                        ConsumerStart.withOriginalStart(asCopy(original)),
                        SiteConsumer::isPausedAsStandby);
            } else if (start.isReset(original.config())) {
                provide(original.name(), asCopy(original), existing -> true);
                if (floor <= stream.lastSequence()) {
                    session.streams().resetConsumer(copy, original.name(), floor);
                }
            } else {
                provide(
                        original.name(),
                        start.configAfter(asCopy(original), floor),
                        existing -> existing.isPausedAsStandby()
                                && existing.ackFloor().orElseThrow() == floor);
            }
        }
    }

    /** Gives the copy a consumer. One that exists, perhaps because a client has created it, is kept if it can be. */
    private void provide(String name, String config, Predicate<SiteConsumer> hasUsablePosition)
            throws ApplyFailure, QueryFault {
        AccountStreams streams = session.streams();
        streams.createConsumer(copy, name, config);
        SiteConsumer existing = requireCopy(name);
        if (!canBeUpdated(existing, config) || !hasUsablePosition.test(existing)) {
            streams.deleteConsumer(copy, name);
            streams.createConsumer(copy, name, config);
            existing = requireCopy(name);
        }
        streams.updateConsumer(copy, existing, config);
    }

    private static boolean canBeUpdated(SiteConsumer consumer, String config) {
        return ConsumerEdit.findImmutable(StreamSettingChange.between(consumer.config(), config))
                .isEmpty();
    }

    private SiteConsumer requireCopy(String name) throws ApplyFailure, QueryFault {
        return session.streams()
                .findConsumer(copy, name)
                .orElseThrow(() -> ApplyFailure.stopped(
                        ApplyFailure.Reason.CALL_FAILED, "consumer `%s` of `%s` is gone", name, copy))
                .consumer();
    }

    private String asCopy(SiteConsumer original) {
        ObjectNode config = ParsedConsumerConfig.parse(
                        original.configOfCopy(session.clock().now()))
                .toTree();
        config.withObjectProperty("metadata").put(COPY_KEY, origin);
        return JsonText.toLine(config);
    }

    /** Pauses the consumers that clients have created on the copy, so that they receive no placeholder of a message ID. */
    void pauseOthers() throws ApplyFailure, QueryFault {
        AccountStreams streams = session.streams();
        var others = new TreeSet<>(streams.listConsumers(copy));
        origins.listConsumers(origin).forEach(others::remove);
        for (String name : others) {
            Optional<AccountStreams.ConsumerReading> other = streams.findConsumer(copy, name);
            if (other.isPresent()) {
                pause(streams, copy, other.get().consumer());
            }
        }
    }

    private void pause(AccountStreams streams, String stream, SiteConsumer consumer) throws ApplyFailure, QueryFault {
        streams.updateConsumer(
                stream, consumer, consumer.configAsStandby(session.clock().now()));
    }

    /** Gives the consumers of the copy the pauses and the thresholds of their originals. */
    void resume() throws ApplyFailure, QueryFault {
        AccountStreams streams = session.streams();
        for (String name : streams.listConsumers(copy)) {
            Optional<SiteConsumer> paused = findPaused(name);
            // The pause of an operator takes a second update.
            for (int update = 0; update < 2 && paused.isPresent(); update++) {
                streams.updateConsumer(
                        copy, paused.get(), withoutMark(paused.get().configWhenOpening()));
                paused = findPaused(name);
            }
        }
    }

    private Optional<SiteConsumer> findPaused(String name) throws QueryFault {
        return session.streams()
                .findConsumer(copy, name)
                .map(AccountStreams.ConsumerReading::consumer)
                .filter(SiteConsumer::isPausedAsStandby);
    }

    private static boolean isCopy(SiteConsumer consumer) {
        return JsonText.parseOrMissing(consumer.config()).path("metadata").has(COPY_KEY);
    }

    private static String withoutMark(String config) {
        ObjectNode unmarked = ParsedConsumerConfig.parse(config).toTree();
        unmarked.withObjectProperty("metadata").remove(COPY_KEY);
        return JsonText.toLine(unmarked);
    }

    private List<String> listDurableNames() throws QueryFault {
        return readOriginals().stream()
                .map(reading -> reading.consumer().name())
                .toList();
    }

    /** Returns the durable consumers of the origin. */
    List<AccountStreams.ConsumerReading> readOriginals() throws QueryFault {
        return readDurable(origins, origin);
    }

    private static List<AccountStreams.ConsumerReading> readDurable(AccountStreams streams, String stream)
            throws QueryFault {
        var durable = new ArrayList<AccountStreams.ConsumerReading>();
        for (String name : streams.listConsumers(stream)) {
            streams.findConsumer(stream, name)
                    .filter(AccountStreams.ConsumerReading::isDurable)
                    .ifPresent(durable::add);
        }
        return durable;
    }
}
