package io.stretchc.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReloadTableTest {
    private static final ReloadTable TABLE = ReloadTable.parse("""
        # a comment

        setting  change   2.9.10   2.10.27  2.12.15  reason
        tags     changed  reload   reload   reload
        max      raised   restart  restart  reload   config reload not supported
        new      added    -        reload   reload
        remote   removed  restart  restart  crash    panic
        """);

    @ParameterizedTest
    @CsvSource({
        "tags, changed, 2.10.27, true, 2.10.27 can reload it",
        "tags, changed, 2.11.17, true, 2.10.27 and 2.12.15 can reload it",
        "tags, changed, 2.15.3, true, 2.12.15 can reload it",
        "max, raised, 2.10.27, false, '2.10.27 cannot reload it, so the server restarts'",
        "max, raised, 2.12.15, true, 2.12.15 can reload it",
        "max, raised, 2.11.17, false, '2.10.27 cannot reload it, so the server restarts'",
        "max, raised, 2.9.0, false, '2.9.10 cannot reload it, so the server restarts'",
        "new, added, 2.9.10, false, whether 2.9.10 can reload it is not known",
        "remote, removed, 2.12.15, false, a reload crashes 2.12.15",
        "tags, raised, 2.12.15, true, 2.12.15 can reload it",
        "other, changed, 2.12.15, false, whether a reload is enough is not known"
    })
    void reloadVerdictUsesTheVersionOrItsMeasuredNeighbours(
            String setting, String change, String release, boolean reloads, String basis) {
        assertThat(verdict(setting, change, release)).isEqualTo(new ReloadTable.Verdict(reloads, basis));
    }

    @Test
    void reloadOnAnUnknownVersionNeedsAllVersionsToAgree() {
        assertThat(verdict("tags", "changed", null).isReloadable()).isTrue();
        assertThat(verdict("max", "raised", null))
                .isEqualTo(ReloadTable.Verdict.restart("2.9.10 and 2.10.27 cannot reload it, so the server restarts"));
    }

    private static ReloadTable.Verdict verdict(String setting, String change, @Nullable String release) {
        return TABLE.verdict(
                setting,
                change,
                release == null ? null : ServerVersion.parse(release).orElseThrow());
    }
}
