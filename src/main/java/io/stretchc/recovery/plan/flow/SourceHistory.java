package io.stretchc.recovery.plan.flow;

import io.stretchc.cluster.snapshot.SourceIdentity;
import io.stretchc.cluster.snapshot.StoredMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the sources of a stream have copied, according to the headers of its newest messages. That includes sources
 * which the stream no longer has.
 *
 * @param isComplete whether these are all messages that the stream ever had
 */
record SourceHistory(Map<SourceIdentity, MessageRange> copied, boolean isComplete) {
    static SourceHistory of(StreamContents stream) {
        List<StoredMessage> messages = stream.newestMessages();
        var copied = new LinkedHashMap<SourceIdentity, MessageRange>();
        messages.stream()
                .flatMap(message -> Stream.ofNullable(message.provenance()))
                .forEach(provenance -> copied.merge(
                        provenance.source(),
                        new MessageRange(
                                provenance.source().filters(),
                                Position.at(provenance.sequence()),
                                Position.after(provenance.sequence())),
                        (earlier, later) -> new MessageRange(earlier.filters(), earlier.from(), later.to())));
        return new SourceHistory(
                copied,
                stream.extent()
                        .filter(extent -> extent.last() == messages.size())
                        .isPresent());
    }

    /** Returns the messages after which nats-server would continue this source. */
    Optional<MessageRange> findCopiedBy(Source source) {
        SourceIdentity identity = source.identity();
        return copied.entrySet().stream()
                .filter(entry -> identity.continues(entry.getKey()))
                .map(Map.Entry::getValue)
                .reduce((earlier, later) -> new MessageRange(later.filters(), earlier.from(), later.to()));
    }

    /** Returns what was copied from the origin of a source, with any filter. Headers do not show that of a durable consumer. */
    Stream<MessageRange> findCopiedFromOriginOf(Source source) {
        String origin = source.identity().origin();
        return copied.entrySet().stream()
                .filter(entry -> source.consumerName().isEmpty()
                        && entry.getKey().origin().equals(origin))
                .map(Map.Entry::getValue);
    }
}
