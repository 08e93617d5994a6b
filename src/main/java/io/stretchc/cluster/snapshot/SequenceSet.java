package io.stretchc.cluster.snapshot;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;

/**
 * An immutable set of stream sequences. It stores ranges, so its size depends on the gaps of a stream and not on its messages.
 *
 * @param ranges ascending, and with at least one sequence between any two
 */
public record SequenceSet(List<Range> ranges) {
    public static final SequenceSet EMPTY = new SequenceSet(List.of());

    /** The sequences from {@code first} to {@code last}, including both. */
    public record Range(long first, long last) {}

    /** Returns the sequences from the first to the last; none if the last is lower. */
    public static SequenceSet between(long first, long last) {
        return first > last ? EMPTY : new SequenceSet(List.of(new Range(first, last)));
    }

    /** Collects sequences, which must ascend. */
    public static SequenceSet of(LongStream ascending) {
        var builder = new Builder();
        ascending.forEachOrdered(builder::add);
        return builder.build();
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    public long size() {
        return ranges.stream()
                .mapToLong(range -> range.last() - range.first() + 1)
                .sum();
    }

    /** Returns the lowest sequence of a set that is not empty. */
    public long first() {
        return ranges.get(0).first();
    }

    /** Returns the highest sequence of a set that is not empty. */
    public long last() {
        return ranges.get(ranges.size() - 1).last();
    }

    public boolean contains(long sequence) {
        int found =
                Collections.binarySearch(ranges, new Range(sequence, sequence), Comparator.comparingLong(Range::first));
        int candidate = found >= 0 ? found : -found - 2;
        return candidate >= 0 && ranges.get(candidate).last() >= sequence;
    }

    public LongStream stream() {
        return ranges.stream().flatMapToLong(range -> LongStream.rangeClosed(range.first(), range.last()));
    }

    public SequenceSet upTo(long last) {
        return minus(between(last + 1, Long.MAX_VALUE - 1));
    }

    public SequenceSet from(long first) {
        return minus(between(0, first - 1));
    }

    public SequenceSet intersect(SequenceSet other) {
        return minus(minus(other));
    }

    public SequenceSet minus(SequenceSet other) {
        var result = new ArrayList<Range>();
        int index = 0;
        for (Range range : ranges) {
            long start = range.first();
            while (start <= range.last()) {
                while (index < other.ranges.size() && other.ranges.get(index).last() < start) {
                    index++;
                }
                if (index == other.ranges.size() || other.ranges.get(index).first() > range.last()) {
                    result.add(new Range(start, range.last()));
                    break;
                }
                Range removed = other.ranges.get(index);
                if (removed.first() > start) {
                    result.add(new Range(start, removed.first() - 1));
                }
                start = removed.last() + 1;
            }
        }
        return new SequenceSet(Collections.unmodifiableList(result));
    }

    /** Collects ascending sequences. */
    public static final class Builder {
        private final List<Range> ranges = new ArrayList<>();

        public void add(long sequence) {
            int end = ranges.size() - 1;
            if (end >= 0 && sequence <= ranges.get(end).last()) {
                throw new IllegalArgumentException("sequence " + sequence + " is out of order");
            }
            if (end >= 0 && sequence == ranges.get(end).last() + 1) {
                ranges.set(end, new Range(ranges.get(end).first(), sequence));
            } else {
                ranges.add(new Range(sequence, sequence));
            }
        }

        public SequenceSet build() {
            return new SequenceSet(List.copyOf(ranges));
        }
    }
}
