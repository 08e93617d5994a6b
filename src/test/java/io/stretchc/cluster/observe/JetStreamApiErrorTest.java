package io.stretchc.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.ClusterQuery.Reply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JetStreamApiErrorTest {
    @Test
    void errorResponseIsParsedIntoStatusCodeAndDescription() {
        var reply = new Reply.Answer("{\"error\":{\"code\":404,\"err_code\":10059,\"description\":\"not found \"}}");

        assertThat(reply.error()).contains(new JetStreamApiError(404, 10059, "not found"));
        assertThat(reply.error().orElseThrow().text()).isEqualTo("404/10059 not found");
        assertThat(reply.hasError(ErrorCode.STREAM_NOT_FOUND)).isTrue();
        assertThat(reply.hasError(ErrorCode.STREAM_NAME_IN_USE)).isFalse();
    }

    @Test
    void successAndTimeoutHaveNoApiError() {
        assertThat(new Reply.Answer("{\"success\":true}").error()).isEmpty();
        assertThat(new Reply.TimedOut().error()).isEmpty();
    }

    @Test
    void malformedResponseIsAPermanentError() {
        assertThat(JetStreamApiError.parse("{\"error")).contains(JetStreamApiError.NOT_JSON);
        assertThat(JetStreamApiError.NOT_JSON.isRetryable()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"503, 0, true", "400, 10005, true", "400, 10124, true", "404, 10059, false", "500, 10047, false"})
    void errorIsRetryableIfItsStatusIs503OrItsCodeClearsByItself(int status, int code, boolean retryable) {
        assertThat(new JetStreamApiError(status, code, "").isRetryable()).isEqualTo(retryable);
    }
}
