package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.List;

/**
 * Messages as intervals, in the order of writers and counters. The number of intervals is limited, but all messages are
 * counted.
 */
public final class Intervals {
    private static final int MAX_INTERVALS = 1000;

    private final List<Interval> list = new ArrayList<>();
    private long messages;
    private long omitted;

    /** Adds the next message. */
    void add(String writer, long counter) {
        messages++;
        Interval last = list.isEmpty() ? null : list.get(list.size() - 1);
        if (omitted == 0 && last != null && last.writer().equals(writer) && last.last() + 1 == counter) {
            list.set(list.size() - 1, new Interval(writer, last.first(), counter));
        } else if (list.size() < MAX_INTERVALS) {
            list.add(new Interval(writer, counter, counter));
        } else {
            omitted++;
        }
    }

    /** The intervals, at most a thousand. */
    public List<Interval> list() {
        return List.copyOf(list);
    }

    /** The number of messages. */
    public long messages() {
        return messages;
    }

    /** The number of messages that are in none of the intervals. */
    public long omitted() {
        return omitted;
    }
}
