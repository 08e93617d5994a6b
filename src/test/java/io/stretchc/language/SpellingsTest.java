package io.stretchc.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A topology means the same in every usual spelling, or is refused. No value is ever read as if it were missing. */
class SpellingsTest {
    private static final String PLAIN = """
            format: 1
            cluster: { name: C, server_version: 2.12.15 }
            defaults: { limits: { max_file_store: 10GB } }
            sites: [{ name: a, servers: [{ name: a1, host: h1 }] }]
            accounts: [{ name: APP }]
            streams: [{ name: S, account: APP, replicas: 1, metadata: { x-team: shop } }]
            """;

    static Stream<String> sameMeaning() {
        return Stream.of(
                PLAIN.replace("2.12.15", "v2.12.15"),
                PLAIN.replace("10GB", "10gb"),
                PLAIN.replace("10GB", "10 GiB"),
                PLAIN.replace("10GB", "1.073741824e10"),
                PLAIN + "---",
                PLAIN + "---\n# nothing\n---\n",
                "---\n---\n" + PLAIN + "...\n",
                "%YAML 1.2\n---\n" + PLAIN,
                PLAIN.replace("\n", "\r\n"),
                PLAIN.replace("\n", "\r"),
                "x-one: &one { replicas: 1 }\n" + PLAIN.replace("replicas: 1", "<<: *one"),
                PLAIN.replace("name: C,", "name: C, x-host: &h h1,").replace("host: h1 }", "host: *h }"),
                PLAIN.replace("{ name: ", "{ x-owner: [team], name: "),
                PLAIN.replace("limits: {", "limits: { x-sync_interval: 1,"));
    }

    @ParameterizedTest
    @MethodSource("sameMeaning")
    void usualSpellingIsReadTheSame(String yaml) {
        assertThat(Topologies.codes(yaml)).isEqualTo(Topologies.codes(PLAIN));
        assertThat(Topologies.resolve(yaml).source())
                .isEqualTo(Topologies.resolve(PLAIN).source());
    }

    @Test
    void extensionKeyInMetadataIsKept() {
        assertThat(Topologies.resolve(PLAIN).source().streams().toString()).contains("x-team");
    }

    @Test
    void secondDocumentWithContentIsRefused() {
        assertThat(Topologies.codes(PLAIN + "---\n---\nformat: 1\n")).containsExactly(Code.YM101);
    }

    @ParameterizedTest
    @CsvSource({"2.12, TP118", "v2.12, TP118", "2.10, TP118", "2.1, TP106", "2.13, TP113"})
    void versionWithoutAPatchNumberIsReported(String version, Code code) {
        assertThat(Topologies.codes(PLAIN.replace("2.12.15", version)))
                .filteredOn(found -> found.name().startsWith("TP"))
                .containsExactly(code);
    }

    /** The files of the hostile values have every key of the schema. */
    @ParameterizedTest
    @CsvSource({"accounts.yaml, .0", "accounts.yaml, e0", "accounts.yaml, .00E+0", "sites.yaml, .0"})
    void everyWholeNumberMayBeWrittenAsADecimal(String file, String suffix) throws IOException {
        String yaml = Files.readString(Path.of("src/test/hostile", file));
        // A timeout keeps its spelling.
        String decimals = yaml.replaceAll("(?m)(?<!timeout)(: -?\\d+)(?=,| }|$)", "$1" + suffix);

        assertThat(decimals).isNotEqualTo(yaml);
        assertThat(Topologies.codes(decimals)).isEqualTo(Topologies.codes(yaml));
        assertThat(Topologies.resolve(decimals).source())
                .isEqualTo(Topologies.resolve(yaml).source());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "replicas: 1.5",
                "max_msgs: 1e19",
                "max_msgs: 1e30",
                "max_msgs: 1e999999999",
                "max_msgs: 1_000",
                "max_age: 60"
            })
    void numberThatCannotBeReadIsRefused(String setting) {
        assertThat(Topologies.codes(PLAIN.replace("replicas: 1", setting)))
                .filteredOn(code -> code.name().startsWith("SC"))
                .hasSize(1);
    }
}
