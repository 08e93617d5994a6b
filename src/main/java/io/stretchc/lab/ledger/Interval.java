package io.stretchc.lab.ledger;

/** Consecutive messages of one writer, by counter; both ends are included. */
public record Interval(String writer, long first, long last) {
    /** Parses the format of {@link #toString}: {@code w1:7} or {@code w1:1-9}. */
    public static Interval parse(String text) {
        String[] parts = text.split("[:-]", -1);
        return new Interval(parts[0], Long.parseLong(parts[1]), Long.parseLong(parts[parts.length - 1]));
    }

    @Override
    public String toString() {
        return writer + ":" + first + (last == first ? "" : "-" + last);
    }
}
