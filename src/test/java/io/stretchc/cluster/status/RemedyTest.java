package io.stretchc.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RemedyTest {
    private static final Remedy REMEDY =
            new Remedy("`stretchc plan TOPOLOGY`, `stretchc status TOPOLOGY`, `stretchc explain IV204`");

    @Test
    void everyPlaceholderGetsTheArgumentsVerbatim() {
        assertThat(REMEDY.render("'$1 TOPOLOGY'"))
                .isEqualTo("`stretchc plan '$1 TOPOLOGY'`, `stretchc status '$1 TOPOLOGY'`, `stretchc explain IV204`");
    }

    @Test
    void placeholdersAreDroppedWithoutArguments() {
        assertThat(REMEDY.renderWithoutArguments())
                .isEqualTo("`stretchc plan`, `stretchc status`, `stretchc explain IV204`");
    }

    @Test
    void namesAndLiteralTextHaveNoPlaceholders() {
        assertThat(new Remedy("nats stream info TOPOLOGY_EVENTS").render("t.yaml"))
                .isEqualTo("nats stream info TOPOLOGY_EVENTS");
        assertThat(Remedy.literal("nats stream info TOPOLOGY").render("t.yaml")).isEqualTo("nats stream info TOPOLOGY");
    }
}
