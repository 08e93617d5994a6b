package io.stretchc.application.session;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.backups.store.Accounts;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.recovery.plan.MessageCount;
import io.stretchc.recovery.plan.flow.MessageSelection;
import io.stretchc.recovery.plan.flow.MessageSelection.Segment;
import io.stretchc.recovery.plan.flow.ReportedContents;
import io.stretchc.recovery.plan.flow.StreamContents;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The contents of a live stream. nats-server counts messages by subject, but not within a range of sequences, so some
 * counts need the messages themselves. Where those are too many, or a request fails, the result is an upper bound.
 */
public final class LiveStreamContents implements StreamContents {
    private static final Logger LOG = LoggerFactory.getLogger(LiveStreamContents.class);

    /** The limits of one read. Each message takes a request, whose reply has the payload. */
    private static final long MAX_MESSAGES = 2000;

    private static final long MAX_BYTES = 8 << 20;

    /** The subjects of a selection are read one at a time, if they are no more than these. */
    private static final int MAX_SUBJECTS = 16;

    private final MessageReader reader;
    private final JsonNode state;
    private final Extent extent;
    private final long readLimit;
    private final Map<Segment, List<StoredMessage>> readSegments = new HashMap<>();

    /** After one failure, no further request waits for its timeout. */
    private boolean hasFailed;

    private interface Query<T> {
        Optional<T> run() throws QueryFault;
    }

    LiveStreamContents(MessageReader reader) throws QueryFault {
        this.reader = reader;
        state = reader.readInfo().path("state");
        extent = new Extent(
                state.path("first_seq").asLong(),
                state.path("last_seq").asLong(),
                state.path("messages").asLong());
        long averageSize = 1 + state.path("bytes").asLong() / Math.max(1, extent.messages());
        readLimit = Math.min(MAX_MESSAGES, 1 + MAX_BYTES / averageSize);
    }

    /** Returns a provider that reads the streams of the accounts that have credentials. */
    public static Provider provider(Accounts accounts) {
        var opened = new HashMap<Map.Entry<StreamId, String>, StreamContents>();
        return (stream, apiPrefix, reported) -> opened.computeIfAbsent(Map.entry(stream, apiPrefix), key -> {
            try {
                return new LiveStreamContents(new MessageReader(
                        accounts.query(stream.account()),
                        apiPrefix.isEmpty() ? MessageReader.LOCAL_API : apiPrefix,
                        stream.name(),
                        Timeouts.DEFAULT.request()));
            } catch (QueryFault e) {
                LOG.debug("Cannot read stream {}, so its counts are upper bounds: {}", stream, e.reason());
                return reported;
            }
        });
    }

    @Override
    public Optional<Extent> extent() {
        return Optional.of(extent);
    }

    @Override
    public Optional<Instant> lastTime() {
        return ApiValues.parseTime(state.path("last_ts").asText());
    }

    @Override
    public MessageCount count(MessageSelection selection) {
        List<Segment> segments = selection.findSegments(extent.first(), extent.last());
        if (segments.isEmpty()) {
            return MessageCount.NONE;
        }
        return attempt(() -> countIn(segments, selection))
                .orElseGet(() -> new ReportedContents(extent()).count(selection));
    }

    private Optional<MessageCount> countIn(List<Segment> segments, MessageSelection selection) throws QueryFault {
        var totals = new HashMap<String, Long>();
        for (String pattern : selection.patterns()) {
            Optional<Map<String, Long>> counts = reader.countBySubject(pattern);
            if (counts.isEmpty()) {
                return Optional.empty();
            }
            totals.putAll(counts.get());
        }
        MessageCount count = MessageCount.NONE;
        var candidates = new HashMap<String, Long>();
        for (Segment segment : segments) {
            var matching = new HashMap<>(totals);
            matching.keySet().removeIf(subject -> !selection.mayContain(subject, segment.first()));
            count = count.plus(countSegment(segment, selection, matching));
            candidates.putAll(matching);
        }
        return Optional.of(count.limitedTo(sum(candidates)));
    }

    /** Takes the cheapest way. The totals are those of the whole stream, on the subjects that the segment can select. */
    private MessageCount countSegment(Segment segment, MessageSelection selection, Map<String, Long> totals)
            throws QueryFault {
        var earlier = new Segment(extent.first(), segment.first() - 1);
        var later = new Segment(segment.last() + 1, extent.last());
        long outside = earlier.length() + later.length();
        if (totals.isEmpty() || outside == 0) {
            return selection.count(segment, totals);
        }
        if (!extent.hasGaps() && selection.count(segment, totals).equals(MessageCount.exactly(extent.messages()))) {
            return MessageCount.exactly(segment.length());
        }
        if (outside <= Math.min(readLimit, segment.length())) {
            var inside = new HashMap<>(totals);
            Stream.concat(read(earlier).stream(), read(later).stream())
                    .forEach(message ->
                            inside.computeIfPresent(message.subject(), (subject, total) -> Math.max(0, total - 1)));
            return selection.count(segment, inside);
        }
        if (Math.min(segment.length(), extent.messages()) <= readLimit) {
            return selection.count(
                    segment,
                    read(segment).stream()
                            .collect(Collectors.groupingBy(StoredMessage::subject, Collectors.counting())));
        }
        if (sum(totals) <= readLimit && totals.size() <= MAX_SUBJECTS) {
            var inside = new HashMap<String, Long>();
            for (String subject : totals.keySet()) {
                inside.put(subject, (long)
                        reader.readAll(subject, segment.first(), segment.last()).size());
            }
            return selection.count(segment, inside);
        }
        return MessageCount.atMost(Math.min(sum(totals), segment.length()));
    }

    private static long sum(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Searches by bisection, because only newer versions can look a message up by its time. */
    @Override
    public Optional<Long> findSequenceAt(Instant time) {
        return attempt(() -> {
            long low = extent.first();
            long high = extent.last() + 1;
            while (low < high) {
                long middle = low + (high - low) / 2;
                Optional<StoredMessage> older = reader.findNext(">", middle)
                        .filter(message -> message.time().isBefore(time));
                if (older.isPresent()) {
                    low = older.get().sequence() + 1;
                } else {
                    high = middle;
                }
            }
            return Optional.of(low);
        });
    }

    @Override
    public Optional<Long> findNextSequence(List<String> filters, long from) {
        return attempt(() -> {
            var sequences = new ArrayList<Long>();
            for (String filter : filters) {
                reader.findNext(filter, from).ifPresent(message -> sequences.add(message.sequence()));
            }
            return sequences.stream().min(Comparator.naturalOrder());
        });
    }

    @Override
    public List<StoredMessage> newestMessages() {
        long first = extent.messages() <= readLimit ? extent.first() : extent.last() - readLimit + 1;
        return attempt(() -> Optional.of(read(new Segment(first, extent.last()))))
                .orElse(List.of());
    }

    private List<StoredMessage> read(Segment segment) throws QueryFault {
        List<StoredMessage> messages = readSegments.get(segment);
        if (messages == null) {
            messages = reader.readAll(">", segment.first(), segment.last());
            readSegments.put(segment, messages);
        }
        return messages;
    }

    private <T> Optional<T> attempt(Query<T> query) {
        try {
            return hasFailed ? Optional.empty() : query.run();
        } catch (QueryFault e) {
            LOG.debug("Cannot read stream {}, so its counts are upper bounds: {}", reader.stream(), e.reason());
            hasFailed = true;
            return Optional.empty();
        }
    }
}
