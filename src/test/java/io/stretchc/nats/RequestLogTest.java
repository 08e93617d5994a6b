package io.stretchc.nats;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.ClusterQuery.Reply;
import org.junit.jupiter.api.Test;

class RequestLogTest {
    @Test
    void successfulReplyIsLoggedByItsSizeOnly() {
        assertThat(RequestLog.describe(new Reply.Answer("{\"token\":\"s3cret\"}")))
                .isEqualTo("18 bytes");
    }

    @Test
    void errorReplyIsLoggedByItsCodesWithoutTheDescription() {
        var reply = new Reply.Answer("{\"error\":{\"code\":404,\"err_code\":10059,\"description\":\"s3cret\"}}");

        assertThat(RequestLog.describe(reply)).endsWith("error 404/10059").doesNotContain("s3cret");
    }
}
