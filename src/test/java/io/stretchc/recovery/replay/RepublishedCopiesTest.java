package io.stretchc.recovery.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.cluster.observe.messages.RawStream;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.recovery.mirroring.state.Fork;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.steps.StreamId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The original has sequence 7. The receiver has mirrored its sequences 1 and 2. */
class RepublishedCopiesTest {
    private static final Instant SAVED = Instant.parse("2026-01-01T12:00:00.12Z");
    private static final Instant OLD = SAVED.minusSeconds(3600);
    private static final Instant NEW = SAVED.plusSeconds(3600);
    private static final Fork FORK = new Fork(2, OLD, 2);

    private final RepublishedCopies copies =
            new RepublishedCopies(List.of(MessageOutline.of(message(7, SAVED, RawHeaders.NONE))));

    @Test
    void mirroredCopyIsFound() throws QueryFault {
        assertThat(count(List.of(copy(1, 6, OLD), copy(2, 7, SAVED)))).isEqualTo(1);
    }

    @Test
    void copyOfANewerMessageWithTheSameSequenceIsNone() throws QueryFault {
        assertThat(count(List.of(copy(1, 5, OLD), copy(2, 6, OLD), copy(3, 7, NEW))))
                .isZero();
    }

    @Test
    void removalsBeforeTheOriginalOrAfterTheFailoverHideNoCopy() throws QueryFault {
        assertThat(count(List.of(copy(2, 6, OLD), copy(4, 8, NEW)))).isZero();
    }

    @Test
    void removedMessageMayBeTheCopyUnlessThatIsKnownToBeUnmirrored() throws QueryFault {
        List<RawMessage> stored = List.of(copy(1, 5, OLD), copy(4, 8, NEW));
        List<RawMessage> saved = List.of(copy(3, 7, SAVED));

        assertThat(count(stored)).isEqualTo(1);
        assertThat(count(stored, new Stored(saved, Fork.UNKNOWN))).isEqualTo(1);
        assertThat(count(stored, new Stored(saved, FORK))).isZero();
    }

    private long count(List<RawMessage> stored, RawStream... tails) throws QueryFault {
        return copies.countIn(new Stored(stored, FORK), SequenceSet.between(1, 2), List.of(tails));
    }

    private static RawMessage copy(long sequence, long original, Instant time) {
        return message(
                sequence,
                time,
                RawHeaders.NONE
                        .plus("Nats-Sequence", Long.toString(original))
                        .plus("Nats-Time-Stamp", time.toString()));
    }

    private static RawMessage message(long sequence, Instant time, RawHeaders headers) {
        return new RawMessage(sequence, "s", time, headers, ByteBuffer.allocate(0));
    }

    private record Stored(List<RawMessage> messages, Fork fork) implements RawStream {
        @Override
        public JsonNode readInfo() {
            ObjectNode info = JsonNodeFactory.instance.objectNode();
            info.set("config", SavedTail.settingsFor(new StreamId("APP", "COPIES"), fork));
            info.putObject("state")
                    .put("last_seq", messages.get(messages.size() - 1).sequence());
            return info;
        }

        @Override
        public Optional<RawMessage> findSince(Instant time) {
            return messages.stream()
                    .filter(message -> !message.time().isBefore(time))
                    .findFirst();
        }

        @Override
        public List<RawMessage> readNext(String filter, long sequence) {
            return messages.stream()
                    .filter(message -> message.sequence() >= sequence)
                    .toList();
        }

        @Override
        public long maxPayload() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<RawMessage> find(long sequence) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<RawMessage> findLast(String subject) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long count(String subject) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ClusterQuery.Reply publish(String subject, RawHeaders headers, byte[] payload) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void publishWithoutReply(String subject, RawHeaders headers, byte[] payload) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void purge(String subject, long lastSequence) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void updateMetadata(Map<String, String> entries) {
            throw new UnsupportedOperationException();
        }
    }
}
