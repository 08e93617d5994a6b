package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Setting;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/** Checks the two durations of lame duck mode, which nats-server compares with each other when it starts. */
final class LameDuckRules implements Rule {
    private static final double MIN_DURATION_SECONDS = 30;
    private static final double DEFAULT_DURATION_SECONDS = 120;
    private static final double DEFAULT_GRACE_SECONDS = 10;
    private static final Pattern DURATION_PART = Pattern.compile("(\\d+(?:\\.\\d+)?)(ms|s|m|h)");
    private static final Map<String, Double> SECONDS_PER_UNIT = Map.of("ms", 0.001, "s", 1.0, "m", 60.0, "h", 3600.0);

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        topology.clusters().stream()
                .flatMap(ClusterModel::all)
                .filter(LameDuckRules::hasInvalidDurations)
                .findFirst()
                .ifPresent(server -> diagnostics.add(Code.TP109, server.path(), """
                        Server `%s` will not start: `lame_duck_duration` (default 2m) must be at least 30s, and
                        longer than `lame_duck_grace_period` (default 10s).

                        Correct these settings in `extra`.""", server.name()));
    }

    private static boolean hasInvalidDurations(ServerModel server) {
        OptionalDouble duration = parseSeconds(server, "lame_duck_duration", DEFAULT_DURATION_SECONDS);
        OptionalDouble grace = parseSeconds(server, "lame_duck_grace_period", DEFAULT_GRACE_SECONDS);
        return duration.isPresent()
                && (duration.getAsDouble() < MIN_DURATION_SECONDS || grace.orElse(0) >= duration.getAsDouble());
    }

    /** Returns empty for a variable, and for a value that is not a duration, which {@link ExtraRules} reports. */
    private static OptionalDouble parseSeconds(ServerModel server, String name, double defaultSeconds) {
        Setting value = server.extra().get(name);
        if (value == null) {
            return OptionalDouble.of(defaultSeconds);
        }
        if (!(value instanceof Setting.Text text) || !text.value().matches("(" + DURATION_PART + "){1,8}")) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(DURATION_PART
                .matcher(text.value())
                .results()
                .mapToDouble(
                        part -> Double.parseDouble(part.group(1)) * SECONDS_PER_UNIT.getOrDefault(part.group(2), 1.0))
                .sum());
    }
}
