package io.stretchc.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.golden.GoldenFile;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ChangeEffects.Effect;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReloadTableTest {
    private static final ReloadTable TABLE = ReloadTable.parse("""
        # a comment

        setting  change   2.9.10   2.10.27  2.12.15 | 2.10.27 2.15.4 | reason
        tags     changed  reload   reload   reload  | safe safe |
        max      raised   restart  restart  reload  | destructive safe | config reload not supported
        new      added    -        reload   reload  | ? staged |
        remote   removed  restart  restart  crash   | ? ? | panic
        other    changed  ?        ?        ?       | safe safe |
        """);

    @ParameterizedTest
    @CsvSource({
        "tags, changed, 2.10.27, true, 2.10.27",
        "tags, changed, 2.11.17, true, 2.10.27 2.12.15",
        "tags, changed, 2.15.3, true, 2.12.15",
        "max, raised, 2.10.27, false, 2.10.27",
        "max, raised, 2.12.15, true, 2.12.15",
        "max, raised, 2.11.17, false, 2.10.27",
        "max, raised, 2.9.0, false, 2.9.10",
        "new, added, 2.9.10, false, 2.9.10",
        "remote, removed, 2.12.15, false, 2.12.15",
        "tags, raised, 2.12.15, true, 2.12.15",
        "other, changed, 2.12.15, false, ''"
    })
    void reloadVerdictUsesTheVersionOrItsMeasuredNeighbours(
            String setting, String change, String release, boolean reloads, String decidingVersions) {
        ReloadTable.Verdict verdict = verdict(setting, change, release);

        assertThat(verdict.isReloadable()).isEqualTo(reloads);
        assertThat(namedVersions(verdict)).isEqualTo(decidingVersions);
    }

    @Test
    void reloadOnAnUnknownVersionNeedsAllVersionsToAgree() {
        assertThat(verdict("tags", "changed", null).isReloadable()).isTrue();
        assertThat(verdict("max", "raised", null).isReloadable()).isFalse();
        assertThat(namedVersions(verdict("max", "raised", null))).isEqualTo("2.9.10 2.10.27");
    }

    @ParameterizedTest
    @CsvSource({
        "max, raised, 2.15.4, SAFE",
        "max, raised, 2.10.27, DESTRUCTIVE",
        "max, raised, 2.12.15, DESTRUCTIVE",
        "max, changed, 2.15.4, SAFE",
        "max, added, 2.15.4, UNKNOWN",
        "new, added, 2.10.27, STAGED",
        "remote, removed, 2.15.4, UNKNOWN",
        "unlisted, changed, 2.15.4, UNKNOWN"
    })
    void effectIsTheWorstOfTheNearestMeasurements(String setting, String change, String release, Effect expected) {
        assertThat(TABLE.effects()
                        .of(setting, change, ServerVersion.parse(release).orElseThrow()))
                .isEqualTo(expected);
    }

    @Test
    void anEmptyTableKnowsNoEffectAndNoReload() {
        ReloadTable empty = ReloadTable.parse("");

        assertThat(empty.effects().of("tags", "changed", null)).isEqualTo(Effect.UNKNOWN);
        assertThat(empty.verdict("tags", "changed", null).isReloadable()).isFalse();
    }

    @Test
    void onlySettingsWithARowAreMeasured() {
        assertThat(TABLE.isMeasured("tags", "raised")).isTrue();
        assertThat(TABLE.isMeasured("max", "lowered")).isFalse();
        assertThat(TABLE.isMeasured("other", "changed")).isFalse();
    }

    @Test
    void basisOfEachResultMatchesTheGolden() {
        String text = Stream.of(
                        verdict("tags", "changed", "2.11.17"),
                        verdict("max", "raised", null),
                        verdict("new", "added", "2.9.10"),
                        verdict("remote", "removed", "2.12.15"),
                        verdict("other", "changed", "2.12.15"))
                .map(verdict -> verdict.basis() + "\n")
                .collect(Collectors.joining());

        new GoldenFile(Path.of("src/test/golden/compiler/reload-verdicts.txt")).assertMatches(text);
    }

    private static String namedVersions(ReloadTable.Verdict verdict) {
        return Pattern.compile("\\d+\\.\\d+\\.\\d+")
                .matcher(verdict.basis())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining(" "));
    }

    private static ReloadTable.Verdict verdict(String setting, String change, @Nullable String release) {
        return TABLE.verdict(
                setting,
                change,
                release == null ? null : ServerVersion.parse(release).orElseThrow());
    }
}
