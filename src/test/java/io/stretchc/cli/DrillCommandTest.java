package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the drill commands as far as they get without starting a lab. */
class DrillCommandTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"drill missing.yaml --scenario recover", "drill matrix missing.yaml", "drill random missing.yaml"
            })
    void aMissingTopologyIsInvalidInput(String commandLine) {
        Invocation run = Invocation.of(commandLine.split(" ", -1));

        assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.INVALID.number());
        assertThat(run.err()).contains("missing.yaml");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"recover --streams 5", "tenants --tenants 0", "tenants --streams 0", "tenants --consumers -1"})
    void tenantOptionsNeedTheirScenarioAndAValidSize(String options) {
        Invocation run = Invocation.of(("drill topologies/stretch.yaml --scenario " + options).split(" ", -1));

        assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.USAGE.number());
    }

    @Test
    void anUnknownSiteIsRejectedWithTheKnownOnes() {
        Invocation run = Invocation.of("drill", "topologies/stretch.yaml", "--scenario", "recover", "--lost", "mars");

        assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.INVALID.number());
        assertThat(run.err()).contains("`mars`", "`emea`", "`us`");
    }

    @Test
    void theNumberOfRandomDrillsMustBePositive() {
        assertThat(Invocation.of("drill", "random", "missing.yaml", "--count", "0")
                        .exit())
                .isEqualTo(ExitCode.USAGE.number());
        assertThat(Invocation.of("drill", "random", "missing.yaml", "--count", "2")
                        .exit())
                .isEqualTo(ExitCode.INVALID.number());
    }
}
