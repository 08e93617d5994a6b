package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import org.junit.jupiter.api.Test;

/** A placement tag that starts with the unique prefix disables the unique tag (all versions). */
class UniquePrefixTest {
    @Test
    void excludingTagWithTheUniquePrefixDisablesTheUniqueTag() {
        assertThat(Findings.messages(topology("!unique:s_1", ""), Code.PL102))
                .singleElement()
                .asString()
                .contains("`!unique:s_1`");
        assertThat(Findings.of(topology("!rack:1", ""), Code.PL102)).isEmpty();
    }

    @Test
    void serverWithTheNoJetStreamTagIsNotAPlacementCandidate() {
        assertThat(Findings.of(topology("ha:1", ""), Code.PL103)).isEmpty();
        assertThat(Findings.valuesOfOnly(topology("ha:1", ", \"!jetstream\""), Code.PL103))
                .contains("2", "s_2", "s_3");
    }

    private static String topology(String placementTag, String tagsOfFirst) {
        return """
                cluster: { name: C, server_version: 2.12.15 }
                sites:
                  - name: a
                    servers:
                      - { name: s_1, host: h1, tags: ["ha:1"%s] }
                      - { name: s_2, host: h2, tags: ["ha:1"] }
                      - { name: s_3, host: h3, tags: ["ha:1"] }
                placements: [{ name: p, tags: ["%s"] }]
                streams: [{ name: S, account: APP, replicas: 3, placement: p }]
                """.formatted(tagsOfFirst, placementTag);
    }
}
