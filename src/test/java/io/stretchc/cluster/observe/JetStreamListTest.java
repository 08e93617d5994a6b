package io.stretchc.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
                new PagedAccount(0),
                "CONSUMER.LIST.S",
                "consumers",
                Duration.ZERO,
                c -> listed.add(c.path("name").asText()));

        assertThat(listed).containsExactly("c1", "c4", "c5");
        assertThat(missing).containsExactly("c0", "c2", "c3");
    }

    @Test
    void anAccountThatTheServerIsStillLoadingIsListed() throws Exception {
        assertThat(JetStreamList.readNames(new PagedAccount(1), "CONSUMER.LIST.S", "consumers", Duration.ZERO))
                .contains("c0");
    }

    @Test
    void anAccountWithoutJetStreamIsNotListed() {
        assertThatThrownBy(() ->
                        JetStreamList.readNames(new PagedAccount(2), "CONSUMER.LIST.S", "consumers", Duration.ZERO))
                .isInstanceOf(JetStreamList.ListingException.class);
    }

    private static final class PagedAccount implements ClusterQuery {
        private int rejectionsLeft;

        PagedAccount(int rejections) {
            rejectionsLeft = rejections;
        }

        @Override
        public void pause(Duration duration) {}

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            throw new UnsupportedOperationException(subject);
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            if (rejectionsLeft > 0) {
                rejectionsLeft--;
                return new Reply.Answer("{\"error\":{\"code\":503,\"err_code\":10039}}");
            }
            return new Reply.Answer(Objects.requireNonNull(PAGES.get(payload), payload));
        }

        @Override
        public void close() {}
    }
}
