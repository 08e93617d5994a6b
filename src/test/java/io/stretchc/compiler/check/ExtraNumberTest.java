package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.language.diag.Code;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExtraNumberTest {
    @ParameterizedTest
    @ValueSource(strings = {"1e30", "1.5e-3", "-2e-1", "9223372036854775808", "-9223372036854775809"})
    void extraNumberThatNatsServerMisreadsIsRejected(String number) {
        assertThat(Topologies.codes(topologyWithExtra(number))).contains(Code.TP109);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "1000", "0.5", "9223372036854775807", "-9223372036854775808", "true", "\"1e3\""})
    void extraNumberThatNatsServerReadsAsWrittenIsAccepted(String number) {
        assertThat(Topologies.codes(topologyWithExtra(number))).doesNotContain(Code.TP109);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1e3", "1E3", "1.5e3", "3.0"})
    void extraIntegerMayBeWrittenWithAnExponentOrDecimalPoint(String number) {
        assertThat(Topologies.codes(topologyWithExtra(number))).doesNotContain(Code.TP109);
    }

    @Test
    void extraNumbersInNestedListsAndBlocksAreChecked() {
        assertThat(Topologies.check(topologyWithExtra("{ a: [1, { b: 1e-3 }] }"), Code.TP109))
                .singleElement()
                .satisfies(d -> assertThat(d.message()).contains("1e-3"));
    }

    private static String topologyWithExtra(String number) {
        return Topologies.STRETCH.replace("defaults:\n", "defaults:\n  extra: { x: " + number + " }\n");
    }
}
