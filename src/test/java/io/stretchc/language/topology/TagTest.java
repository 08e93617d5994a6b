package io.stretchc.language.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TagTest {
    private static final List<String> SERVER = List.of("region:emea-west", "unique:emea_1", "dc:2", "HA:1");

    @Test
    void serverMustHaveEveryPlacementTag() {
        assertThat(Tag.matches(SERVER, List.of("dc:2", "ha:1"))).isTrue();
        assertThat(Tag.matches(SERVER, List.of("dc:2", "ha:2"))).isFalse();
    }

    @Test
    void emptyPlacementMatchesEveryServer() {
        assertThat(Tag.matches(List.of(), List.of())).isTrue();
    }

    @Test
    void tagsMatchRegardlessOfCaseAndSurroundingSpaces() {
        assertThat(Tag.matches(SERVER, List.of(" Ha:1 ", "DC:2"))).isTrue();
    }

    @Test
    void prefixOfATagDoesNotMatch() {
        assertThat(Tag.matches(SERVER, List.of("region:"))).isFalse();
        assertThat(Tag.matches(SERVER, List.of("region:emea"))).isFalse();
    }

    @Test
    void tagWithAnExclamationMarkExcludesServers() {
        assertThat(Tag.matches(SERVER, List.of("!dc:1"))).isTrue();
        assertThat(Tag.matches(SERVER, List.of("!dc:2"))).isFalse();
        assertThat(Tag.matches(SERVER, List.of("ha:1", "!DC:2"))).isFalse();
    }

    @Test
    void serverWithTheJetStreamExclusionMatchesNoPlacement() {
        List<String> excluded = List.of("dc:2", "!jetstream");

        assertThat(Tag.matches(excluded, List.of("dc:2"))).isFalse();
        assertThat(Tag.matches(excluded, List.of())).isFalse();
    }

    @Test
    void tagIsLowerCasedPerCodePointAsInGo() {
        assertThat(Tag.normalize("ΟΔΟΣ")).isEqualTo("οδοσ");
        assertThat(Tag.normalize("\u00a0İzmir\u2003")).isEqualTo("izmir");
    }
}
