package io.stretchc.lab.process;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.driver.process.LocalServerException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

/**
 * The simulated network between the sites of a lab.
 *
 * @param delay the one-way delay of a packet
 * @param jitter how much the delay varies, up and down
 * @param lossPercent the percentage of packets that are dropped
 */
public record WanProfile(
        @JsonProperty("delay_ms") Duration delay,
        @JsonProperty("jitter_ms") Duration jitter,
        @JsonProperty("loss_percent") double lossPercent) {
    private static final Duration MAX_DELAY = Duration.ofMillis(300);
    private static final double MAX_LOSS_PERCENT = 10;

    /** Validates the options of {@code lab up}, and creates the profile. */
    public static WanProfile of(Duration delay, Duration jitter, double loss) throws LocalServerException {
        if (delay.compareTo(MAX_DELAY) > 0 || !delay.equals(Duration.ofMillis(delay.toMillis()))) {
            throw LocalServerException.invalid(
                    "--delay must be a multiple of 1ms, and at most " + formatMillis(MAX_DELAY));
        }
        if (jitter.compareTo(delay) > 0 || !jitter.equals(Duration.ofMillis(jitter.toMillis()))) {
            throw LocalServerException.invalid("--jitter must be a multiple of 1ms, and must not exceed --delay");
        }
        if (!(loss >= 0 && loss <= MAX_LOSS_PERCENT)) {
            throw LocalServerException.invalid("--loss must be between 0% and " + formatNumber(MAX_LOSS_PERCENT) + "%");
        }
        return new WanProfile(delay, jitter, loss);
    }

    /** Returns the longest round-trip time between two sites, if no packet is lost. */
    public Duration roundTrip() {
        return delay.plus(jitter).multipliedBy(2);
    }

    /** Returns the loss percentage without trailing zeros. */
    String lossText() {
        return formatNumber(lossPercent);
    }

    private static String formatNumber(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }

    private static String formatMillis(Duration time) {
        return time.toMillis() + "ms";
    }

    /** Describes the profile for {@code lab status}. */
    public String text() {
        return formatMillis(delay) + " one-way latency, " + formatMillis(jitter) + " jitter, " + lossText()
                + "% packet loss";
    }

    /** Returns the options of {@code lab up} that create this profile. */
    public List<String> toOptions() {
        return List.of("--delay", formatMillis(delay), "--jitter", formatMillis(jitter), "--loss", lossText() + "%");
    }

    @Override
    public String toString() {
        return String.join(" ", toOptions());
    }
}
