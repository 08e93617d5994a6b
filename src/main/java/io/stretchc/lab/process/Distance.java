package io.stretchc.lab.process;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.driver.process.LocalServerException;
import java.math.BigDecimal;
import java.time.Duration;

/**
 * The distance between the sites of a lab: what happens to each packet on its way from one to another.
 *
 * @param delay the time that it takes
 * @param jitter by how much this time varies, up and down
 * @param lossPercent the percentage of packets that never arrive
 */
public record Distance(
        @JsonProperty("delay_ms") Duration delay,
        @JsonProperty("jitter_ms") Duration jitter,
        @JsonProperty("loss_percent") double lossPercent) {
    private static final Duration MAX_DELAY = Duration.ofMillis(300);
    private static final double MAX_LOSS_PERCENT = 10;

    /**
     * Checks a distance.
     *
     * @throws LabFault when no lab can have it
     */
    public static Distance of(Duration delay, Duration jitter, double loss) throws LocalServerException {
        if (delay.compareTo(MAX_DELAY) > 0 || !delay.equals(Duration.ofMillis(delay.toMillis()))) {
            throw LocalServerException.invalid(
                    "--delay must be whole milliseconds, at most " + formatMillis(MAX_DELAY) + ".");
        }
        if (jitter.compareTo(delay) > 0 || !jitter.equals(Duration.ofMillis(jitter.toMillis()))) {
            throw LocalServerException.invalid("--jitter must be whole milliseconds, at most as many as --delay.");
        }
        if (!(loss >= 0 && loss <= MAX_LOSS_PERCENT)) {
            throw LocalServerException.invalid("--loss must be from 0% to " + formatNumber(MAX_LOSS_PERCENT) + "%.");
        }
        return new Distance(delay, jitter, loss);
    }

    /** Returns the longest time in which another site answers, if no packet is lost. */
    public Duration roundTrip() {
        return delay.plus(jitter).multipliedBy(2);
    }

    /** Returns the loss as a number without needless digits. */
    String lossText() {
        return formatNumber(lossPercent);
    }

    private static String formatNumber(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }

    private static String formatMillis(Duration time) {
        return time.toMillis() + "ms";
    }

    /** Returns it in words. */
    public String text() {
        return formatMillis(delay) + " each way, " + formatMillis(jitter) + " more or less; " + lossText()
                + "% of the packets are lost";
    }

    /** Returns it as the options of {@code lab up}. */
    @Override
    public String toString() {
        return "--delay " + formatMillis(delay) + " --jitter " + formatMillis(jitter) + " --loss " + lossText() + "%";
    }
}
