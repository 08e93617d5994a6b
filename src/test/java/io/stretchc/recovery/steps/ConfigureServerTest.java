package io.stretchc.recovery.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.plan.PlannedScenario;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // the public API keeps these methods
class ConfigureServerTest {
    private static final String SAVED_BY_EARLIER_VERSION =
            "deploy the file; then `nats request $SYS.REQ.SERVER.SERVER_ID.RELOAD`, where SERVER_ID stands in the"
                    + " first line of `nats server info a1`. If it answers with an error, put the former file back";

    @Test
    void aKnownServerIdReplacesThePlaceholderAndTheLookup() {
        for (String instructions : new String[] {plannedReload("2.12.15"), SAVED_BY_EARLIER_VERSION}) {
            assertThat(ConfigureServer.withId(instructions, "NABC"))
                    .contains("$SYS.REQ.SERVER.NABC.RELOAD")
                    .doesNotContain(ConfigureServer.ID, "nats server info");
        }
    }

    @Test
    void instructionsWithoutTheReloadOnlyDeployTheFile() {
        assertThat(ConfigureServer.withoutReload(plannedReload("2.12.15"))).endsWith("`nats-server -t -c FILE`");
        assertThat(ConfigureServer.withoutReload(SAVED_BY_EARLIER_VERSION)).isEqualTo("deploy the file");
    }

    @Test
    void instructionsForAReloadBySignalAreNeverChanged() {
        String bySignal = plannedReload("2.9.10");

        assertThat(ConfigureServer.withoutReload(bySignal)).isEqualTo(bySignal);
        assertThat(ConfigureServer.withId(bySignal, "NABC")).isEqualTo(bySignal);
    }

    private static String plannedReload(String version) {
        return PlannedScenario.of("converge", version).plan().steps().stream()
                .filter(step -> step.action() instanceof ConfigureServer configure && !configure.restart())
                .findFirst()
                .orElseThrow()
                .byHand()
                .instructions();
    }
}
