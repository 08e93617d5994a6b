package io.stretchc.application.apply;

import io.stretchc.application.session.Connection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the options of {@code apply plan.yaml}. */
final class OptionsFixture {
    private OptionsFixture() {}

    static ApplyOptions defaults() {
        return create(/* noCopies= */ false, null, null);
    }

    static ApplyOptions withJournal(String journal) {
        return create(/* noCopies= */ false, null, journal);
    }

    static ApplyOptions withoutStoreBackups(String backupTo) {
        return create(/* noCopies= */ true, backupTo, null);
    }

    private static ApplyOptions create(boolean noCopies, @Nullable String backupTo, @Nullable String journal) {
        return new ApplyOptions(
                "plan.yaml",
                null,
                null,
                false,
                List.of(),
                null,
                false,
                noCopies,
                false,
                null,
                null,
                backupTo,
                false,
                false,
                false,
                null,
                journal,
                "out",
                1,
                1,
                false,
                Connection.NONE);
    }
}
