package io.stretchc.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsumerDeletionsTest {
    private static final String DELETE = "$JS.API.CONSUMER.DELETE.S.c";
    private static final String CREATION = "{\"stream_name\":\"S\",\"config\":{\"durable_name\":\"c\"}}";

    private final ConsumerDeletions deletions = new ConsumerDeletions();

    @Test
    void deletionCountsOnlyOnceTheServerReportsItsSuccess() {
        deletions.accept(DELETE, "");
        audit("{\"error\":{\"code\":503}}");
        assertThat(deletions.wasDeleted("S", "c")).isFalse();

        audit("{\"success\":true}");
        assertThat(deletions.wasDeleted("S", "c")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE.S", "CREATE.S.c", "CREATE.S.c.orders.paid", "DURABLE.CREATE.S.c"})
    void consumerThatAClientCreatesAgainIsNotDeletedEvenIfTheAdvisoryIsLate(String operation) {
        deletions.accept(DELETE, "");
        deletions.accept("$JS.API.CONSUMER." + operation, CREATION);
        audit("{\"success\":true}");

        assertThat(deletions.wasDeleted("S", "c")).isFalse();
    }

    private void audit(String response) {
        deletions.accept(
                "$JS.EVENT.ADVISORY.API",
                JsonNodeFactory.instance
                        .objectNode()
                        .put("subject", DELETE)
                        .put("response", response)
                        .toString());
    }
}
