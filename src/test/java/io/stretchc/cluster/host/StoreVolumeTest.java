package io.stretchc.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreVolumeTest {
    private static final long MEGABYTE = 1_000_000;

    @ParameterizedTest
    @CsvSource(textBlock = """
            # total, free, used, limit, kept, linked, may fill
            640, 320, 320, 600, 320, 320, true
            640, 320, 320, 600, 320,   0, true
            2000, 320, 320, 600, 320, 320, true
            1000, 360, 320, 600, 320,   0, false
            640, 320, 320, 900,   0,   0, false
            640, 318, 320, 640,   2,   0, false
            640,   0,   0,   0, 320,   0, true
            """)
    void keptStoresMayFillAVolumeIfTheyLeaveLessThanTheLimit(
            long total, long free, long used, long limit, long kept, long linked, boolean mayFill) {
        var volume = new StoreVolume(
                List.of(),
                total * MEGABYTE,
                free * MEGABYTE,
                used * MEGABYTE,
                limit * MEGABYTE,
                kept * MEGABYTE,
                linked * MEGABYTE);

        assertThat(volume.mayFill()).isEqualTo(mayFill);
    }
}
