package io.stretchc.application.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrillTargetTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"emea|site emea", "us_1|server us_1", "emea_1,us_1|servers emea_1, us_1"})
    void labelTellsASiteFromServers(String requested, String label) {
        assertThat(DrillTarget.of(Topologies.resolve(Topologies.STRETCH), requested)
                        .map(DrillTarget::label))
                .contains(label);
    }
}
