package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.List;

/**
 * A set of messages, compressed into intervals. All messages are counted, but only the first 1,000 intervals are kept.
 */
public final class Intervals {
    private static final int MAX_INTERVALS = 1000;

    private final List<Interval> list = new ArrayList<>();
    private long messages;
    private long omitted;

    /** Adds a message. Messages must be added in the order of their writers and counters. */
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

    public List<Interval> list() {
        return List.copyOf(list);
    }

    /** Returns the number of messages, including the omitted ones. */
    public long messages() {
        return messages;
    }

    /** Returns the number of messages that are in none of the listed intervals. */
    public long omitted() {
        return omitted;
    }
}
