package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfReader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares compiled settings with the original text, since a mistake of normalization would be on both sides. */
class ImportSettingsTest {
    private static final String OPERATOR = "operator: op.jwt, resolver { type: full, dir: jwt, timeout: '5s' }";

    private final ImportRig rig;

    ImportSettingsTest(@TempDir Path directory) {
        rig = new ImportRig(directory);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            2.12.15 | resolver         | operator: op.jwt, resolver { type: cache, dir: jwt, timeout: '1900ms', ttl: '2m' }
            2.12.15 | leafnodes        | leafnodes { listen: '0.0.0.0:7422', reconnect: '1500ms' }
            2.9.25  | leafnodes        | leafnodes { listen: '0.0.0.0:7422', reconnect: 5 }
            2.10.27 | leafnodes        | leafnodes { listen: '0.0.0.0:7422', authorization { account: A, timeout: 0.5 } }, accounts { A {} }
            2.12.15 | leafnodes        | leafnodes { remotes: [{ urls: ['ws://h:80'], proxy { url: 'http://p:80', timeout: '5s' } }] }
            2.12.15 | leafnodes        | leafnodes { listen: '0.0.0.0:7422', compression { mode: s2_auto, rtts: ['0s', '0s', '50ms', '100ms'] } }
            2.12.15 | jetstream        | jetstream { store_dir: '10G', domain: '5G', limits { batch { timeout: '5s' } } }
            2.12.15 | websocket        | websocket { listen: '0.0.0.0:80', no_tls: true, headers { X-delay: '60s' } }
            2.12.15 | server_metadata  | server_metadata { timeout: '60s', period: '0', routes: a, urls: b, server_tags: C }
            2.12.15 | default_js_domain | default_js_domain { timeout: '60s' }, accounts { timeout { } }
            """)
    void blockIsCompiledAsItWasWritten(String version, String block, String settings) throws Exception {
        rig.write("n1.conf", "server_name: n1\n" + settings);

        rig.importEquivalent("--server-version", version);

        ConfBlock original = ConfReader.standalone().read("", settings);
        assertThat(rig.compiled("n1").block(block)).isNotEmpty().isEqualTo(original.block(block));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "1.9"})
    void numberIsNoTimeoutOfAResolver(String number) throws Exception {
        rig.write("n1.conf", "server_name: n1\n" + OPERATOR);
        rig.importEquivalent();
        Path topology = Path.of(rig.path(ImportRig.TOPOLOGY));

        Files.writeString(
                topology, rig.read(ImportRig.TOPOLOGY).replaceFirst("timeout: \"?5s\"?", "timeout: " + number));

        assertThat(rig.run("validate", topology.toString()).messages()).contains("error TP109", "`timeout`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            2.10.27 | authorization { user: a, password: p, timeout: '5s' }       | number of seconds
            2.12.15 | jetstream { enabled: false, domain: hub }                    | JetStream is disabled
            2.12.15 | accounts { A { jetstream { max_mem: 1G, memory: 2G } } }     | contradict each other
            """)
    void effectThatNormalizationHidesIsReported(String version, String settings, String message) throws Exception {
        rig.write("n1.conf", "server_name: n1\n" + settings);

        ImportRig.Result result = rig.runImport("--server-version", version);

        assertThat(result.code()).as("%s", result).isEqualTo(3);
        assertThat(result.messages()).contains(message).doesNotContain("equivalent");
    }

    @Test
    void timeoutMayBeAStringForAVersionThatReadsIt() throws Exception {
        rig.write("n1.conf", "server_name: n1, authorization { user: a, password: p, timeout: '5s' }");

        rig.importEquivalent();

        assertThat(rig.compiled("n1").block("authorization")).containsEntry("timeout", 5L);
    }
}
