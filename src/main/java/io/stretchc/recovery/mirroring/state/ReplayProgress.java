package io.stretchc.recovery.mirroring.state;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far the messages of a {@link SavedTail} were replayed. It is recorded in the metadata of that stream, which no
 * application knows, and so ends with it.
 *
 * @param through each message up to this sequence is in the primary, or was left out
 * @param leftOutCount the number of messages that were left out
 * @param leftOut ranges with their sequences, as a map from the first sequence to the last
 * @param primarySequence what a run has published since this record has later sequences in the primary
 * @param unmarked the sequence of a message without room for a mark, which a run was about to publish; 0 if there is none
 * @param isPublishing whether the run went on to publish, and so has been interrupted if this is its last record
 */
public record ReplayProgress(
        long through,
        long leftOutCount,
        NavigableMap<Long, Long> leftOut,
        long primarySequence,
        long unmarked,
        boolean isPublishing) {
    private static final String THROUGH_KEY = "stretchc.replay.through";
    private static final String LEFT_OUT_COUNT_KEY = "stretchc.replay.left_out_count";
    private static final String LEFT_OUT_KEY = "stretchc.replay.left_out";
    private static final String PRIMARY_SEQUENCE_KEY = "stretchc.replay.primary_sequence";
    private static final String UNMARKED_KEY = "stretchc.replay.unmarked";
    private static final String PUBLISHING_KEY = "stretchc.replay.publishing";
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final Pattern RANGE = Pattern.compile("(" + NUMBER + ")-(" + NUMBER + ")");

    /** This many fit into the 128 KiB that nats-server allows for metadata. */
    public static final int MAX_RANGES = 3000;

    /** Returns empty if no replay has begun. */
    public static Optional<ReplayProgress> fromMetadata(Map<String, String> metadata) {
        if (!Stream.of(THROUGH_KEY, LEFT_OUT_COUNT_KEY, PRIMARY_SEQUENCE_KEY, UNMARKED_KEY)
                .allMatch(key -> NUMBER.matcher(metadata.getOrDefault(key, "")).matches())) {
            return Optional.empty();
        }
        var leftOut = new TreeMap<Long, Long>();
        RANGE.matcher(metadata.getOrDefault(LEFT_OUT_KEY, ""))
                .results()
                .forEach(range -> leftOut.put(Long.valueOf(range.group(1)), Long.valueOf(range.group(2))));
        return Optional.of(new ReplayProgress(
                Long.parseLong(metadata.get(THROUGH_KEY)),
                Long.parseLong(metadata.get(LEFT_OUT_COUNT_KEY)),
                leftOut,
                Long.parseLong(metadata.get(PRIMARY_SEQUENCE_KEY)),
                Long.parseLong(metadata.get(UNMARKED_KEY)),
                Boolean.parseBoolean(metadata.get(PUBLISHING_KEY))));
    }

    public SortedMap<String, String> toMetadata() {
        var metadata = new TreeMap<String, String>();
        metadata.put(THROUGH_KEY, Long.toString(through));
        metadata.put(LEFT_OUT_COUNT_KEY, Long.toString(leftOutCount));
        metadata.put(
                LEFT_OUT_KEY,
                leftOut.entrySet().stream()
                        .map(range -> range.getKey() + "-" + range.getValue())
                        .collect(Collectors.joining(",")));
        metadata.put(PRIMARY_SEQUENCE_KEY, Long.toString(primarySequence));
        metadata.put(UNMARKED_KEY, Long.toString(unmarked));
        metadata.put(PUBLISHING_KEY, Boolean.toString(isPublishing));
        return metadata;
    }

    /** Returns whether a message is known to have reached the primary. */
    public boolean isReplayed(long sequence) {
        Map.Entry<Long, Long> range = leftOut.floorEntry(sequence);
        return sequence <= through && (range == null || range.getValue() < sequence);
    }
}
