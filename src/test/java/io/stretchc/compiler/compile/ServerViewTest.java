package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerViewTest {
    @ParameterizedTest
    @CsvSource({"2, 2", "0.5, 0.5", "5s, '\"5s\"'", "5m, '\"5m\"'", "1.5s, '\"1.5s\"'", "500ms, '\"500ms\"'"})
    void tlsTimeoutIsQuotedOnlyIfItHasAUnit(String written, String compiled) {
        String yaml = Topologies.STRETCH + "tls: { client: { cert_file: c, key_file: k, timeout: " + written + " } }\n";

        assertThat(Topologies.compile(yaml).get("STRETCH/servers/us_1.conf"))
                .containsPattern("\n  timeout: " + compiled.replace(".", "\\.") + "\n");
    }

    @ParameterizedTest
    @CsvSource({"arbiters/b_2, arbiter.example", "stand-ins/a_1, stand-in.example", "replacements/b_1.1, b.example"})
    void commentOfAStandbyNamesItsSiteAndHost(String file, String host) {
        String yaml = """
                format: 1
                cluster: { name: C, server_version: 2.10.27 }
                sites:
                  - { name: paris, servers: [{ name: a_1, host: a.example }] }
                  - name: madrid
                    servers: [{ name: b_1, host: b.example }]
                    arbiters: [{ name: b_2, host: arbiter.example }]
                    stand_ins: [{ for: a_1, host: stand-in.example }]
                    replacements: 1
                """;

        String text = Objects.requireNonNull(Topologies.compile(yaml).get("C/" + file + ".conf"));

        assertThat(text.lines().filter(line -> line.startsWith("#")))
                .anySatisfy(comment -> assertThat(comment).contains("madrid", host));
    }
}
