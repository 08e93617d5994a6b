package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanUsageTest {
    /** With a space instead of a comma, {@code --lost us_1 us_2} must not plan for the loss of {@code us_1} alone. */
    @ParameterizedTest
    @ValueSource(strings = {"recover --lost us_1 us_2", "home other.yaml", "replace us_1 us_2 us_3"})
    void aScenarioRejectsSurplusArguments(String arguments) {
        assertThat(plan(arguments).exit()).isEqualTo(ExitCode.USAGE.number());
    }

    @Test
    void fallbackRejectsAStreamWithoutAnAccount() {
        assertThat(plan("fallback --stream foo").exit()).isEqualTo(ExitCode.USAGE.number());
    }

    private static Invocation plan(String arguments) {
        return Invocation.of(("plan " + arguments + " topologies/stretch.yaml --snapshot none.json").split(" ", -1));
    }
}
