package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --by us_3                                | --by needs --lost.
            --by us_3 --lost us_1,us_2               | --by needs --lost with one server.
            --by us_3 --lost us_1 --only failover    | --by cannot be used with --only failover.
            --by us_3 --lost us_1 --target emea_1    | --by cannot be used with --target
            --undo                                   | --undo needs --only re-replicate.
            --stream APP/foo                         | --stream needs --only re-replicate.
            --only failover                          | needs --lost or --unavailable.
            --only failover --lost us --unavailable us | Use only one of
            --only return --lost us                  | needs --unavailable.
            --only replace --drain us_1              | needs --lost with one server.
            --only repair --rebalance                | cannot be used with another option
            --only changes --lost us --restart       | cannot be used with another option
            --only placement --restart               | cannot be used with --target
            --only everything                        | is not one of failover, return
            """)
    void anOptionThatTheStageWouldIgnoreIsRejected(String arguments, String mistake) {
        Invocation run = plan(arguments);

        assertThat(run.exit()).isEqualTo(ExitCode.USAGE.number());
        assertThat(run.err()).contains(mistake);
    }

    private static Invocation plan(String arguments) {
        return Invocation.of(("plan " + arguments + " topologies/stretch.yaml --snapshot none.json").split(" ", -1));
    }
}
