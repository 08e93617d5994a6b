package io.stretchc.cli.drill;

import io.stretchc.cli.common.OptionChecks;
import io.stretchc.drill.random.TenantWorkload;
import io.stretchc.lab.process.LabOperator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the drill scenario {@code tenants}. */
final class DrillTenantOptions {
    static final TenantWorkload.Settings DEFAULTS = new TenantWorkload.Settings(3, 30, 30, 1);

    private static final int MAX_STREAMS = 10_000;

    @Option(
            names = "--tenants",
            paramLabel = "N",
            description = "With --scenario tenants: accounts besides the system account (default: 3). stretchc gets"
                    + " credentials only for those of the topology.")
    private @Nullable Integer tenants;

    @Option(
            names = "--streams",
            paramLabel = "N",
            description = "With --scenario tenants: undeclared streams, of all tenants together (default: 30).")
    private @Nullable Integer streams;

    @Option(
            names = "--consumers",
            paramLabel = "N",
            description = "With --scenario tenants: consumers of these streams (default: 30).")
    private @Nullable Integer consumers;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "With --scenario tenants: seed for the kinds of streams and consumers (default: 1).")
    private @Nullable Long seed;

    boolean isUsed() {
        return tenants != null || streams != null || consumers != null || seed != null;
    }

    TenantWorkload.Settings toSettings() {
        var settings = new TenantWorkload.Settings(
                Objects.requireNonNullElse(tenants, DEFAULTS.tenants()),
                Objects.requireNonNullElse(streams, DEFAULTS.streams()),
                Objects.requireNonNullElse(consumers, DEFAULTS.consumers()),
                Objects.requireNonNullElse(seed, DEFAULTS.seed()));
        OptionChecks.requireInRange("--tenants", settings.tenants(), 1, LabOperator.MAX_TENANTS);
        OptionChecks.requireInRange("--streams", settings.streams(), 1, MAX_STREAMS);
        OptionChecks.requireInRange("--consumers", settings.consumers(), 0, MAX_STREAMS);
        return settings;
    }
}
