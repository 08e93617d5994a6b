package io.stretchc.cluster.served;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ConsumerState;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientDeletionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.1 | "a.1", "b" | true
            a.* | "a.1", "b" | true
            a.* | "a.1", "a.2" | false
            >   | "a.1", "b" | false
            a.1 | "a.*", "b" | false
            a.1 | "a.1"      | false
            """)
    void aPurgeOfSomeOfItsFiltersMayAdvanceAConsumer(String purged, String filters, boolean mayAdvance) {
        var consumer = new ConsumerState("c", true, 0, "{\"filter_subjects\":[" + filters + "]}", List.of(), null);

        assertThat(new ClientDeletion.Purge(purged, Long.MAX_VALUE).mayAdvance(consumer.parsedConfig()))
                .isEqualTo(mayAdvance);
    }
}
