package io.stretchc.release;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiLevelTest {
    @Test
    void requiredLevelIsReadFromTheMetadata() {
        assertThat(ApiLevel.requiredBy("{ \"metadata\": { \"_nats.req.level\": \"4\" } }"))
                .isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "{\"metadata\":{\"_nats.req.level\":\"high\"}}",
                "{\"metadata\":{\"_nats.req.level\":\"99999999999\"}}",
                "{\"other\":{\"_nats.req.level\":\"4\"}}"
            })
    void configurationWithoutAValidLevelInItsMetadataRequiresLevelZero(String json) {
        assertThat(ApiLevel.requiredBy(json)).isZero();
    }
}
