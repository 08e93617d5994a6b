package io.stretchc.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JetStreamListTest {
    /** Six consumers in pages of two; the whole second page does not respond. */
    private static final Map<String, String> PAGES = Map.of(
            "{\"offset\":0}", "{\"total\":6,\"limit\":2,\"consumers\":[{\"name\":\"c1\"}],\"missing\":[\"c0\"]}",
            "{\"offset\":2}", "{\"total\":6,\"limit\":2,\"consumers\":[],\"missing\":[\"c2\",\"c3\"]}",
            "{\"offset\":4}", "{\"total\":6,\"limit\":2,\"consumers\":[{\"name\":\"c4\"},{\"name\":\"c5\"}]}");

    @Test
    void missingEntriesAreReportedAndDoNotShiftThePages() throws Exception {
        var listed = new ArrayList<String>();

        Set<String> missing = JetStreamList.read(
                new PagedAccount(),
                "CONSUMER.LIST.S",
                "consumers",
                Duration.ZERO,
                c -> listed.add(c.path("name").asText()));

        assertThat(listed).containsExactly("c1", "c4", "c5");
        assertThat(missing).containsExactly("c0", "c2", "c3");
    }

    private static final class PagedAccount implements ClusterQuery {
        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            throw new UnsupportedOperationException(subject);
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            return new Reply.Answer(Objects.requireNonNull(PAGES.get(payload), payload));
        }

        @Override
        public void close() {}
    }
}
