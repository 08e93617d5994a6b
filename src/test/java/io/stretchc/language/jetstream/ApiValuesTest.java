package io.stretchc.language.jetstream;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.OffsetDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiValuesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0001-01-01T00:00:00Z",
                "2024-02-29T23:59:59.5Z",
                "2026-11-25T12:48:23.092598312Z",
                "2026-11-25T12:48:23.000000001Z",
                "2026-11-25T12:48:23.25+05:30"
            })
    void aTimeHasItsMeaningInRfc3339(String text) {
        assertThat(ApiValues.parseTime(text))
                .contains(OffsetDateTime.parse(text).toInstant());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2026-02-29T00:00:00Z", "2026-01-01T24:00:00Z", "2026-01-01T00:00:00", "now"})
    void anInvalidTimeIsEmpty(String text) {
        assertThat(ApiValues.parseTime(text)).isEmpty();
    }
}
