package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuantityTest {
    @ParameterizedTest
    @CsvSource({
        "10Gi, 10737418240",
        "500M, 500000000",
        "2k, 2000",
        "5e9, 5000000000",
        "1181116006400m, 1181116006",
        "7, 7"
    })
    void canonicalSizesAreRead(String text, long bytes) {
        assertThat(Quantity.parseBytes(text)).contains(bytes);
    }

    @Test
    void aClaimWithoutASizeHasNone() {
        assertThat(Quantity.parseBytes("")).isEmpty();
    }
}
