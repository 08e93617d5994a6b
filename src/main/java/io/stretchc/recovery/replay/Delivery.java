package io.stretchc.recovery.replay;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.cluster.observe.messages.RawStream;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Publishes one message at a time, and reads it back. With several under way, the server could reject one and store the
 * next, which would change their order.
 */
final class Delivery {
    /** Longer than an election. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);
    private static final List<ErrorCode> CONFLICTS = List.of(
            ErrorCode.WRONG_LAST_SEQUENCE, ErrorCode.LAST_SEQUENCE_IN_PROGRESS, ErrorCode.DUPLICATE_IN_PROGRESS);

    private final Destination destination;
    private final RawStream stream;
    private final Clock clock;
    private long lastSequence;

    sealed interface Result {
        /** The message was stored, and read back. */
        record Verified() implements Result {}

        /** The message was stored, and then removed by a limit or an application. */
        record Removed() implements Result {}

        /** The stream remembers the ID, from this message if it still has it. */
        record Duplicate(Optional<MessageOutline> holder) implements Result {}

        /** An application has written in the meantime. */
        record Conflict() implements Result {}

        record Rejected(JetStreamApiError error) implements Result {}
    }

    Delivery(Destination destination, Clock clock) {
        this.destination = destination;
        this.stream = destination.stream();
        this.clock = clock;
        this.lastSequence = destination.lastSequence();
    }

    /** Returns a sequence that the primary has reached, so that later publications get higher ones. */
    long lastSequence() {
        return lastSequence;
    }

    /** Asks for that sequence, so that no earlier message can be taken for one that is published next. */
    void readLastSequence() throws QueryFault {
        lastSequence = Destination.lastSequenceIn(stream.readInfo());
    }

    /** A message whose acknowledgement is missing is looked for, and only sent again if it is not there. */
    Result deliver(RawMessage saved, ReplayDecision.Publish publish) throws ApplyFailure, QueryFault {
        boolean isAcknowledged = !destination.config().isNoAck();
        if (!isAcknowledged) {
            stream.publishWithoutReply(publish.subject(), publish.headers(), saved.payloadBytes());
        }
        long deadline = clock.nanos() + TIMEOUT.toNanos();
        boolean maySend = isAcknowledged;
        do {
            if (maySend) {
                ClusterQuery.Reply reply = stream.publish(publish.subject(), publish.headers(), saved.payloadBytes());
                Optional<Result> result = interpret(reply, saved, publish);
                if (result.isPresent()) {
                    return result.get();
                }
                // The first copy may still be under way, and only an ID keeps the server from storing both.
                maySend = reply instanceof ClusterQuery.Reply.NobodyThere
                        || publish.headers().find(MessageOutline.ID).isPresent();
            }
            if (findSinceLastSequence(saved, publish)) {
                return new Result.Verified();
            }
            pause();
        } while (clock.nanos() - deadline < 0);
        throw ApplyFailure.stopped(
                ApplyFailure.Reason.CALL_FAILED, """
                the replay stopped: stream `%s` has not stored the saved message with sequence %s

                Check that the stream has a leader and room, and that the credentials of its account may publish to `%s`.
                Then run this command again to resume.""", destination.name(), saved.sequence(), publish.subject());
    }

    /** Returns empty if the reply is not an answer of the stream. An application may subscribe to the subject too. */
    private Optional<Result> interpret(ClusterQuery.Reply reply, RawMessage saved, ReplayDecision.Publish publish)
            throws ApplyFailure, QueryFault {
        JsonNode ack = reply.tree();
        if (!ack.path("stream").asText().equals(destination.name())) {
            return Optional.empty();
        }
        JetStreamApiError error = JetStreamApiError.from(ack).orElse(null);
        if (error != null) {
            return Optional.of(
                    CONFLICTS.stream().anyMatch(error::is) ? new Result.Conflict() : new Result.Rejected(error));
        }
        long sequence = ack.path("seq").asLong();
        Optional<RawMessage> stored = stream.find(sequence);
        if (ack.path("duplicate").asBoolean()) {
            return Optional.of(new Result.Duplicate(stored.map(MessageOutline::of)));
        }
        boolean isIntact = stored.isPresent()
                ? isCopy(stored.get(), saved, publish)
                : Destination.lastSequenceIn(stream.readInfo()) >= sequence;
        if (!isIntact) {
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.UNMIRRORED_MESSAGES, """
                    the replay stopped: stream `%s` acknowledged the saved message with sequence %s, but does not have it at sequence %s

                    Look at what it has stored there, and at the subject mappings of its account, before you run this command again.""", destination.name(), saved.sequence(), sequence);
        }
        lastSequence = sequence;
        return Optional.of(stored.isPresent() ? new Result.Verified() : new Result.Removed());
    }

    private boolean findSinceLastSequence(RawMessage saved, ReplayDecision.Publish publish) throws QueryFault {
        RawStream.Cursor cursor =
                stream.read(saved.subject(), lastSequence + 1, Destination.lastSequenceIn(stream.readInfo()));
        for (Optional<RawMessage> stored = cursor.next(); stored.isPresent(); stored = cursor.next()) {
            lastSequence = stored.get().sequence();
            if (isCopy(stored.get(), saved, publish)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isCopy(RawMessage stored, RawMessage saved, ReplayDecision.Publish publish) {
        return stored.subject().equals(saved.subject())
                && stored.payload().equals(saved.payload())
                && lastingHeaders(stored.headers()).equals(lastingHeaders(publish.headers()));
    }

    /** Leaves out the headers that the server may change when it stores a message. */
    private static RawHeaders lastingHeaders(RawHeaders headers) {
        return headers.withoutConditions()
                .without(MessageOutline.TTL)
                .without("Nats-Trace-Dest")
                .without("Nats-Request-Info");
    }

    void pause() throws ApplyFailure {
        try {
            clock.pause(RETRY_PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.INTERRUPTED, "the replay was interrupted\n\nRun this command again to resume.");
        }
    }
}
