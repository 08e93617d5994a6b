package io.stretchc.cli.plan;

import io.stretchc.cli.common.EnumConverter;
import java.util.List;
import java.util.Locale;

/** The values of {@code plan --only}: the stages that {@code plan} otherwise selects by itself. */
enum SingleStage {
    FAILOVER,
    RETURN,
    REPLACE,
    RE_REPLICATE,
    REPAIR,
    CHANGES,
    PLACEMENT;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static final class Converter extends EnumConverter<SingleStage> {
        Converter() {
            super(List.of(values()));
        }
    }
}
