package io.stretchc.cli.lab;

import io.stretchc.cli.common.DurationConverter;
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
public final class LabNetworkOptions {

    @Option(
            names = "--ports",
            paramLabel = "FIRST",
            description = "Use consecutive ports from FIRST instead of the topology's ports.")
    public @Nullable Integer firstPort;

    @Option(
            names = "--netns",
            description =
                    "Run each server in its own network namespace, as `lab partition` requires. Needs Linux and root.")
    public boolean usesNamespaces;

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            converter = DelayConverter.class,
            description = "One-way latency between sites, such as 40ms. Needs --netns.")
    private @Nullable Duration delay;

    @Option(
            names = "--jitter",
            paramLabel = "TIME",
            converter = DelayConverter.class,
            description = "Variation of the latency, plus or minus. Needs --delay.")
    private @Nullable Duration jitter;

    @Option(
            names = "--loss",
            paramLabel = "P%",
            converter = PercentageConverter.class,
            description = "Packet loss between sites, in percent. Needs --netns.")
    private @Nullable Double lossPercent;

    /** Returns the simulated network conditions; null if none were requested. */
    public @Nullable WanProfile distance() throws LocalServerException {
        if (delay == null && jitter == null && lossPercent == null) {
            return null;
        }
        if (!usesNamespaces) {
            throw LocalServerException.invalid("""
                    --delay, --jitter and --loss need --netns

                    Without `--netns`, all servers share the loopback interface.""");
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
