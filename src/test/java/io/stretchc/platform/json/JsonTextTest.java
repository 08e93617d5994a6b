package io.stretchc.platform.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class JsonTextTest {
    @Test
    void aStoredMessageOfSixteenMegabytesIsRead() {
        int lengthInBase64 = 16_000_000 / 3 * 4;

        String response = "{\"data\":\"" + "A".repeat(lengthInBase64) + "\"}";

        assertThat(JsonText.parseOrMissing(response).path("data").asText().length())
                .isEqualTo(lengthInBase64);
    }
}
