package io.stretchc.change.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ResolvedTopology;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Server settings that mean the same to nats-server are no difference. */
class EquivalentSettingsTest {
    private static String topology(String defaults) {
        return Topologies.STRETCH.replace("defaults:\n", "defaults:\n  " + defaults + "\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            extra: { write_deadline: 90s }            | extra: { write_deadline: 1m30s }
            extra: { ping_interval: 60 }              | extra: { ping_interval: 1m }
            extra: { logfile: a.log }                 | extra: { LOG_FILE: a.log }
            extra: { max_control_line: 8KB }          | extra: { max_control_line: 8192.0 }
            extra: { debug: false, ping_max: 2 }      | extra: {}
            extra: { ping_max: 0, write_deadline: 0s } | extra: {}
            limits: { max_connections: 65536 }        | limits: {}
            limits: { max_payload: 0 }                | limits: { max_payload: 1mb }
            limits: { max_file_store: -1 }            | limits: {}
            """)
    void otherSpellingOrExplicitDefaultIsNoChange(String before, String after) {
        TopologyDiff diff = Diffs.of(topology(before), topology(after), null);

        assertThat(diff.servers()).extracting(ServerChange::effect).containsOnly(ServerChange.Effect.NONE);
        assertThat(diff.changedStandbys()).isZero();
    }

    @Test
    void realChangeIsListedWithoutTheEquivalentOnes() {
        TopologyDiff diff = Diffs.of(
                topology("extra: { write_deadline: 90s, ping_max: 3 }"),
                topology("extra: { write_deadline: 1m30s, ping_max: 4 }"),
                null);

        assertThat(diff.servers().get(0).settings())
                .extracting(setting -> setting.change().name())
                .containsExactly("ping_max");
    }

    @Test
    void realChangeUnderASynonymIsListed() {
        TopologyDiff diff =
                Diffs.of(topology("extra: { logfile: a.log }"), topology("extra: { logfile: b.log }"), null);

        assertThat(diff.servers().get(0).settings())
                .extracting(setting -> setting.change().name())
                .containsExactly("logfile");
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, NONE", "2.12.15, RELOAD"})
    void planReloadsAnotherSpellingOnlyIfServersReportADigest(String version, ServerChange.Effect effect) {
        ResolvedTopology before =
                Topologies.resolve(topology("extra: { write_deadline: 90s }").replace("2.10.27", version));
        ResolvedTopology after =
                Topologies.resolve(topology("extra: { write_deadline: 1m30s }").replace("2.10.27", version));

        assertThat(Diffs.comparison().servers(before, after))
                .extracting(ServerChange::effect)
                .containsOnly(effect);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lame_duck_duration: 1m                        | lame_duck_duration: 60s                      | RELOAD
            jetstream: { max_outstanding_catchup: '64M' } | jetstream: { max_outstanding_catchup: 64MB } | RELOAD
            max_subs: 9                                   | Max_Subscriptions: 9                         | RELOAD
            max_subs: 9                                   | max_subscriptions: 8                         | RESTART
            lame_duck_duration: 1m                        | lame_duck_duration: 61s                      | RESTART
            lame_duck_duration: 2m                        | ping_max: 2                                  | RESTART
            """)
    void anotherSpellingAloneNeedsNoRestart(String before, String after, ServerChange.Effect effect) {
        assertThat(Diffs.comparison().servers(withDigest(before), withDigest(after)))
                .extracting(ServerChange::effect)
                .containsOnly(effect);
    }

    private static ResolvedTopology withDigest(String extra) {
        return Topologies.resolve(topology("extra: { " + extra + " }").replace("2.10.27", "2.12.15"));
    }
}
