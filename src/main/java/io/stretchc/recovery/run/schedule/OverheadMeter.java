package io.stretchc.recovery.run.schedule;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Estimates an upper bound for the time that polling adds to one {@link ParallelGroup}. The journal records it as
 * {@code addedMs}, and drill reports show it.
 *
 * <p>A chain is charged for each observation in which it advanced, and for the sleep before it, since the cluster may
 * have been ready during all of that sleep. A chain that had to wait for its turn inherits all earlier charges. The
 * overhead is how much sooner the last chain would have ended without the charges.
 *
 * @param <C> the type of the chains
 */
public final class OverheadMeter<C> {
    private final Map<C, Long> chargedNanos = new HashMap<>();
    private long totalChargedNanos;
    private long lastEndNanos;
    private long lastEndWithoutChargesNanos;

    /** Charges the chains that advanced for one observation and the sleep before it. */
    public void charge(Collection<C> advanced, long nanos) {
        if (advanced.isEmpty()) {
            return;
        }
        totalChargedNanos += nanos;
        for (C chain : advanced) {
            Long previousCharge = chargedNanos.get(chain);
            chargedNanos.put(chain, previousCharge == null ? totalChargedNanos : previousCharge + nanos);
        }
    }

    /** Records that a chain ended, this long after the group began. */
    public void recordEnd(C chain, long elapsedNanos) {
        lastEndNanos = Math.max(lastEndNanos, elapsedNanos);
        lastEndWithoutChargesNanos =
                Math.max(lastEndWithoutChargesNanos, elapsedNanos - chargedNanos.getOrDefault(chain, 0L));
    }

    public long overheadNanos() {
        return lastEndNanos - lastEndWithoutChargesNanos;
    }
}
