package io.stretchc.change.survival;

/**
 * How bad the effect of a loss is: first the streams that are lost, then whether the meta group stands still, then the
 * streams that do, then the consumers.
 *
 * @param streamsLost streams without a copy
 * @param meta the fate on the meta group
 * @param streamsStopped streams without a quorum, with those that can only be read
 * @param consumersHarmed consumers without a quorum or without a copy
 */
record LossSeverity(int streamsLost, GroupFate meta, int streamsStopped, int consumersHarmed)
        implements Comparable<LossSeverity> {
    @Override
    public int compareTo(LossSeverity other) {
        int order = Integer.compare(streamsLost, other.streamsLost);
        order = order != 0 ? order : meta.compareTo(other.meta);
        order = order != 0 ? order : Integer.compare(streamsStopped, other.streamsStopped);
        return order != 0 ? order : Integer.compare(consumersHarmed, other.consumersHarmed);
    }
}
