package io.stretchc.cli;

import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Distance;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.Age;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The options for the networks of a lab, and for the distance between its sites. */
final class LabNetworkOptions extends Options {
    final Value<@Nullable Integer> ports = number("--ports FIRST", """
            Use ports from this one upwards, instead of those of the topology.""");
    final Value<Boolean> own = flag("--netns", """
            Give every server a network namespace, so that `lab partition` works; needs Linux and root.""");
    private final Value<@Nullable Duration> delay = parsed("--delay TIME", """
            With --netns: the time that a packet takes from one site to another, such as 40ms.""", new PacketTime());
    private final Value<@Nullable Duration> jitter =
            parsed("--jitter TIME", "With --delay: by how much this time varies, up and down.", new PacketTime());
    private final Value<@Nullable Double> loss =
            parsed("--loss P%", "With --netns: how many packets between sites are lost.", new Percentage());

    /** The distance between sites, if one was given. */
    @Nullable
    Distance distance() throws LocalServerException {
        if (delay.get() == null && jitter.get() == null && loss.get() == null) {
            return null;
        }
        if (!own.get()) {
            throw LocalServerException.invalid(
                    "--delay, --jitter and --loss need --netns: without it, all servers share one network interface.");
        }
        return Distance.of(
                delay.get() == null ? Duration.ZERO : delay.get(),
                jitter.get() == null ? Duration.ZERO : jitter.get(),
                loss.get() == null ? 0 : loss.get());
    }

    /** Parses a duration that may be zero. */
    static final class PacketTime implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String value) {
            return Age.parse(value).filter(Age::none).isPresent() ? Duration.ZERO : new DurationOption().convert(value);
        }
    }

    /** Parses a percentage, with or without its sign. */
    static final class Percentage implements ITypeConverter<Double> {
        @Override
        public Double convert(String value) {
            if (!value.matches("\\d{1,3}(\\.\\d{1,6})?%?")) {
                throw new TypeConversionException(Messages.of(value) + " is not a percentage such as 1% or 0.5%");
            }
            return Double.valueOf(value.replace("%", ""));
        }
    }
}
