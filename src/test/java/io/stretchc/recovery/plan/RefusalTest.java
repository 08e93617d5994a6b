package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.plan.context.SuggestedCommands;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusalTest {
    @Test
    void suggestedCommandGetsArgumentsWhenRemedyIsRendered() {
        Refusal refusal = Refusal.of(
                Refusal.Reason.TECHNIQUE,
                "No.\n\nType %s, or `nats server ls`.",
                SuggestedCommands.plan("--lost", List.of("us")));

        assertThat(refusal.suggestedRemedy().render("prod.yaml"))
                .isEqualTo("Type `stretchc plan --lost us prod.yaml`, or `nats server ls`.");
        assertThat(refusal.remedy()).isEqualTo("Type `stretchc plan --lost us`, or `nats server ls`.");
    }

    @Test
    void literalRemedyIsNeverChanged() {
        Refusal refusal = Refusal.ofLiteral(Refusal.Reason.TECHNIQUE, "No.\n\nType `nats stream info %s`.", "TOPOLOGY");

        assertThat(refusal.suggestedRemedy().render("prod.yaml"))
                .isEqualTo(refusal.remedy())
                .isEqualTo("Type `nats stream info TOPOLOGY`.");
    }
}
