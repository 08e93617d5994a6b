package io.stretchc.application.apply;

import io.stretchc.application.session.Connection;
import java.util.List;

/** Creates the options of {@code apply plan.yaml}. */
final class OptionsFixture {
    private OptionsFixture() {}

    static ApplyOptions defaults() {
        return new ApplyOptions(
                "plan.yaml",
                null,
                null,
                false,
                List.of(),
                null,
                false,
                false,
                false,
                null,
                null,
                null,
                false,
                false,
                false,
                null,
                null,
                "out",
                1,
                1,
                false,
                Connection.NONE);
    }
}
