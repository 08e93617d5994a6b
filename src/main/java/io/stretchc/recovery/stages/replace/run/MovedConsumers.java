package io.stretchc.recovery.stages.replace.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.replace.run.AccountStreams.ConsumerReading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The consumers of a stream that moves to another account. The archive brings them as they are. One that it lacks, or has with
 * an outdated position, is copied by the {@link ConsumerHandover}.
 */
record MovedConsumers(ReplacementSession former, ReplacementSession session, String stream) {
    /** A server asks for the assignments of restored consumers when the restore ends, and repeats that every second. */
    private static final Duration ASSIGNMENT_TIME = Duration.ofSeconds(10);

    /** Pauses the originals so that they cannot expire, and returns them. */
    List<ConsumerReading> pauseOriginals() throws ApplyFailure, QueryFault {
        handover().pauseOriginals();
        for (ConsumerReading original : handover().readOriginals()) {
            former.streams().updateConsumer(stream, original.consumer(), pausedConfigOf(original));
        }
        return handover().readOriginals();
    }

    void resumeOriginals() throws ApplyFailure, QueryFault {
        new ConsumerHandover(former, stream, stream).resume();
    }

    /**
     * Gives the restored stream exactly the durable consumers of its origin, paused.
     *
     * @param paused the originals before the archive was made
     * @param archived the names of the consumers in the archive
     */
    void complete(List<ConsumerReading> paused, List<String> archived) throws ApplyFailure, QueryFault {
        AccountStreams streams = session.streams();
        List<String> durable = namesOf(handover().readOriginals());
        List<String> awaited = archived.stream().filter(durable::contains).toList();
        session.tryFor(
                ASSIGNMENT_TIME,
                () -> streams.listConsumers(stream).containsAll(awaited)
                        ? Optional.empty()
                        : Optional.of("its consumers are not assigned"));
        for (String name :
                archived.stream().filter(other -> !durable.contains(other)).toList()) {
            streams.deleteConsumer(stream, name);
        }
        var incomplete = new ArrayList<ConsumerReading>();
        for (ConsumerReading original : handover().readOriginals()) {
            String name = original.consumer().name();
            Optional<ConsumerReading> restored =
                    archived.contains(name) ? streams.findConsumer(stream, name) : Optional.empty();
            ConsumerReading earlier = paused.stream()
                    .filter(other -> other.consumer().name().equals(name))
                    .filter(other -> Objects.equals(
                            other.consumer().created(), original.consumer().created()))
                    .findFirst()
                    .orElse(original);
            if (restored.isPresent() && isNotAhead(earlier, restored.get()) && isNotAhead(restored.get(), original)) {
                streams.updateConsumer(stream, restored.get().consumer(), pausedConfigOf(original));
            } else {
                incomplete.add(original);
            }
        }
        handover().copyPositionsOf(incomplete);
    }

    /** Copies the consumers that clients have created since. To recreate another would delete messages of an interest stream. */
    void addLateOnes() throws ApplyFailure, QueryFault {
        List<String> copied = session.streams().listConsumers(stream);
        handover()
                .copyPositionsOf(handover().readOriginals().stream()
                        .filter(original -> !copied.contains(original.consumer().name()))
                        .toList());
    }

    /** An ack floor may or may not include the deleted messages that follow it. */
    private boolean isNotAhead(ConsumerReading consumer, ConsumerReading other) throws QueryFault {
        long floor = consumer.consumer().ackFloor().orElseThrow();
        long otherFloor = other.consumer().ackFloor().orElseThrow();
        return floor <= otherFloor || !session.streams().hasMessageBetween(stream, otherFloor + 1, floor);
    }

    private String pausedConfigOf(ConsumerReading original) {
        return original.consumer().configOfCopy(session.clock().now());
    }

    private static List<String> namesOf(List<ConsumerReading> consumers) {
        return consumers.stream().map(reading -> reading.consumer().name()).toList();
    }

    private ConsumerHandover handover() {
        return new ConsumerHandover(former.streams(), stream, session, stream);
    }
}
