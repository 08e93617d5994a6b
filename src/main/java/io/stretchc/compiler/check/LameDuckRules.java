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
    private static final double MINIMUM_SECONDS = 30;
    private static final double DEFAULT_SECONDS = 120;
    private static final double DEFAULT_GRACE_SECONDS = 10;
    private static final Pattern PART = Pattern.compile("(\\d+(?:\\.\\d+)?)(ms|s|m|h)");
    private static final Map<String, Double> SECONDS = Map.of("ms", 0.001, "s", 1.0, "m", 60.0, "h", 3600.0);

    @Override
    public void check(ResolvedTopology topology, Diagnostics found) {
        topology.clusters().stream()
                .flatMap(ClusterModel::all)
                .filter(LameDuckRules::refuses)
                .findFirst()
                .ifPresent(server -> found.add(Code.TP109, server.path(), """
                        The server `%s` would not start: `lame_duck_duration` (default 2m) must be at least 30s, and longer
                        than `lame_duck_grace_period` (default 10s).

                        Change these settings in `extra`.""", server.name()));
    }

    private static boolean refuses(ServerModel server) {
        OptionalDouble duration = seconds(server, "lame_duck_duration", DEFAULT_SECONDS);
        OptionalDouble grace = seconds(server, "lame_duck_grace_period", DEFAULT_GRACE_SECONDS);
        return duration.isPresent()
                && (duration.getAsDouble() < MINIMUM_SECONDS || grace.orElse(0) >= duration.getAsDouble());
    }

    /** Empty for a variable, and for a value that is no duration, which {@link ExtraRules} reports. */
    private static OptionalDouble seconds(ServerModel server, String name, double unset) {
        Setting value = server.extra().get(name);
        if (value == null) {
            return OptionalDouble.of(unset);
        }
        if (!(value instanceof Setting.Text text) || !text.value().matches("(" + PART + "){1,8}")) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(PART.matcher(text.value())
                .results()
                .mapToDouble(part -> Double.parseDouble(part.group(1)) * SECONDS.getOrDefault(part.group(2), 1.0))
                .sum());
    }
}
