package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import java.util.List;
import org.junit.jupiter.api.Test;

/** nats-server converts tags and the unique prefix to lower case wherever they appear. */
class LowerCaseTagTest {
    @Test
    void upperCaseTagIsReportedWhereverItIsDeclared() {
        String yaml = """
                cluster: { name: C, server_version: 2.12.15, unique_tag: "Unique:" }
                sites:
                  - name: a
                    stand_ins: [{ for: b_1, dc: A, tags: ["Ha:1"] }]
                leaf_clusters:
                  - name: L
                    domain: l
                    unique_tag: "Host:"
                    defaults: { tags: ["Shop:1"] }
                    servers: [{ name: l_1, dc: B }]
                """;

        assertThat(Findings.messages(yaml, Code.PL108))
                .map(Findings::values)
                .containsExactly(
                        List.of("Unique:", "unique:"),
                        List.of("A", "a"),
                        List.of("Ha:1", "ha:1"),
                        List.of("Host:", "host:"),
                        List.of("Shop:1", "shop:1"),
                        List.of("B", "b"));
    }
}
