package io.stretchc.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class RemedyTest {
    private static final Remedy REMEDY =
            new Remedy("`stretchc plan TOPOLOGY`, `stretchc status TOPOLOGY`, `stretchc explain IV204`");

    @Test
    void everyPlaceholderGetsTheArgumentsVerbatim() {
        assertThat(REMEDY.render("'$1 TOPOLOGY'"))
                .isEqualTo("`stretchc plan '$1 TOPOLOGY'`, `stretchc status '$1 TOPOLOGY'`, `stretchc explain IV204`");
    }

    @Test
    void commandForTheClusterIsReadWithItsOptionsAndOutputFile() {
        String template = "Run `stretchc plan --lost 'a `b'\\''c' TOPOLOGY -o plan.yaml`.";
        var remedy = new Remedy(template);

        assertThat(remedy.instructions())
                .containsExactly(
                        new Instruction.Manual("Run `"),
                        Instruction.Stretchc.plan("--lost", "'a `b'\\''c'").withOutputFile("plan.yaml"),
                        new Instruction.Manual("`."));
        assertThat(remedy.template()).isEqualTo(template);
    }

    @Test
    void siteNamedLikeThePlaceholderKeepsItsName() {
        assertThat(new Remedy("`stretchc plan --lost TOPOLOGY TOPOLOGY`").render("t.yaml"))
                .isEqualTo("`stretchc plan --lost TOPOLOGY t.yaml`");
    }

    @ParameterizedTest
    @EnumSource
    void remedyOfAnInvariantHasThePlaceholderOnlyInCommands(Invariant invariant) {
        assertThat(invariant.suggestedRemedy().render("t.yaml")).doesNotContain("TOPOLOGY");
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
