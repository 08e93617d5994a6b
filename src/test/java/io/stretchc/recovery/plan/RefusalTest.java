package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RefusalTest {
    /** A refusal that is nested in another one gets its command arguments twice. */
    @Test
    void suggestedCommandGetsTopologyArgumentOnlyOnce() {
        var refusal =
                new Refusal(Refusal.Reason.TECHNIQUE, "No.", "Type `stretchc plan --lost us`, or `nats server ls`.");

        Refusal once = refusal.withCommandArguments("prod.yaml");

        assertThat(once.remedy()).isEqualTo("Type `stretchc plan --lost us prod.yaml`, or `nats server ls`.");
        assertThat(once.withCommandArguments("prod.yaml")).isEqualTo(once);
    }
}
