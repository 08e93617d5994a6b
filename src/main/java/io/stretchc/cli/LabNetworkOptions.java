package io.stretchc.cli;

import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.WanProfile;
import io.stretchc.language.topology.Age;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options for the network of a lab, and for simulated latency and packet loss between its sites. */
final class LabNetworkOptions {

    @Option(
            names = "--ports",
            paramLabel = "FIRST",
            description = "Use ports from this one upwards, instead of those of the topology.")
    @Nullable
    Integer firstPort;

    @Option(
            names = "--netns",
            description = "Give every server a network namespace, so that `lab partition` works; needs Linux and root.")
    boolean usesNamespaces;

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            converter = DelayConverter.class,
            description = "With --netns: the time that a packet takes from one site to another, such as 40ms.")
    private @Nullable Duration delay;

    @Option(
            names = "--jitter",
            paramLabel = "TIME",
            converter = DelayConverter.class,
            description = "With --delay: by how much this time varies, up and down.")
    private @Nullable Duration jitter;

    @Option(
            names = "--loss",
            paramLabel = "P%",
            converter = PercentageConverter.class,
            description = "With --netns: how many packets between sites are lost.")
    private @Nullable Double lossPercent;

    /** Returns the simulated network conditions; null if none were requested. */
    @Nullable
    WanProfile distance() throws LocalServerException {
        if (delay == null && jitter == null && lossPercent == null) {
            return null;
        }
        if (!usesNamespaces) {
            throw LocalServerException.invalid(
                    "--delay, --jitter and --loss need --netns: without it, all servers share one network interface.");
        }
        return WanProfile.of(
                Objects.requireNonNullElse(delay, Duration.ZERO),
                Objects.requireNonNullElse(jitter, Duration.ZERO),
                Objects.requireNonNullElse(lossPercent, 0.0));
    }

    /** Parses a duration that may be zero. */
    static final class DelayConverter implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String value) {
            return Age.parse(value).filter(Age::isZero).isPresent()
                    ? Duration.ZERO
                    : new DurationConverter().convert(value);
        }
    }

    /** Parses a percentage, with or without {@code %}. */
    static final class PercentageConverter implements ITypeConverter<Double> {
        @Override
        public Double convert(String value) {
            if (!value.matches("\\d{1,3}(\\.\\d{1,6})?%?")) {
                throw new TypeConversionException(Messages.quote(value) + " is not a percentage such as 1% or 0.5%");
            }
            return Double.valueOf(value.replace("%", ""));
        }
    }
}
