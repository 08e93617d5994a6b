package io.stretchc.change.survival;

import java.util.Comparator;

/**
 * Orders losses by severity: first by lost streams, then by the outcome of the meta group, then by stopped streams,
 * then by harmed consumers.
 *
 * @param streamsLost the streams without a replica
 * @param streamsStopped the streams without a quorum, including read-only ones
 * @param consumersHarmed the consumers without a quorum or without a replica
 */
record LossSeverity(int streamsLost, GroupOutcome meta, int streamsStopped, int consumersHarmed)
        implements Comparable<LossSeverity> {
    private static final Comparator<LossSeverity> ORDER = Comparator.comparingInt(LossSeverity::streamsLost)
            .thenComparing(LossSeverity::meta)
            .thenComparingInt(LossSeverity::streamsStopped)
            .thenComparingInt(LossSeverity::consumersHarmed);

    @Override
    public int compareTo(LossSeverity other) {
        return ORDER.compare(this, other);
    }
}
