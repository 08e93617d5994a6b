package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.Setting;
import java.util.OptionalDouble;

/** Checks the two durations of lame duck mode, which nats-server compares with each other when it starts. */
final class LameDuckRules implements Rule {
    private static final double MIN_DURATION_SECONDS = 30;
    private static final double DEFAULT_DURATION_SECONDS = 120;
    private static final double DEFAULT_GRACE_SECONDS = 10;
    private static final double NANOS_PER_SECOND = 1e9;

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        topology.clusters().stream()
                .flatMap(ClusterModel::all)
                .filter(LameDuckRules::hasInvalidDurations)
                .findFirst()
                .ifPresent(server -> diagnostics.add(Code.TP109, server.path(), """
                        Server `%s` will not start: `lame_duck_duration` (default 2m) must be at least 30s, and
                        longer than `lame_duck_grace_period` (default 10s), which cannot be negative.

                        Correct these settings in `extra`.""", server.name()));
    }

    private static boolean hasInvalidDurations(ServerModel server) {
        OptionalDouble duration = parseSeconds(server, "lame_duck_duration", DEFAULT_DURATION_SECONDS);
        OptionalDouble grace = parseSeconds(server, "lame_duck_grace_period", DEFAULT_GRACE_SECONDS);
        double seconds = duration.orElse(Double.MAX_VALUE);
        return seconds < MIN_DURATION_SECONDS || grace.orElse(0) < 0 || grace.orElse(0) >= seconds;
    }

    /** Returns empty for a variable, and for a value that is not a duration, which {@link ExtraTypeRules} reports. */
    private static OptionalDouble parseSeconds(ServerModel server, String name, double defaultSeconds) {
        Setting value = server.extra().get(name);
        if (value == null) {
            return OptionalDouble.of(defaultSeconds);
        }
        if (!(value instanceof Setting.Text text)) {
            return OptionalDouble.empty();
        }
        int sign = text.value().startsWith("-") ? -1 : 1;
        return Age.parseServerSyntax(text.value().replaceFirst("^[-+]", "")).stream()
                .mapToDouble(age -> sign * age.nanoseconds().doubleValue() / NANOS_PER_SECOND)
                .findFirst();
    }
}
