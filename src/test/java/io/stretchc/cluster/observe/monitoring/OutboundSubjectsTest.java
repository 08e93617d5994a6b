package io.stretchc.cluster.observe.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OutboundSubjectsTest {
    private static final JsonNode WITHOUT_ANY = JsonText.parseOrMissing("{\"data\": {\"account_detail\": {}}}");

    @Test
    void messagesLeaveThroughTheStreamExportsAndServiceImportsOfAnyServer() {
        JsonNode reply = JsonText.parseOrMissing("""
                {"data": {"account_detail": {
                  "exports": [{"subject": "copies.>", "type": "stream"}, {"subject": "offered", "type": "service"}],
                  "imports": [
                    {"subject": "log", "local_subject": "audit.log", "account": "AUDIT", "type": "service"},
                    {"subject": "news", "local_subject": "news", "account": "AUDIT", "type": "stream"},
                    {"subject": "$JS.API.>", "local_subject": "$JS.API.>", "account": "SYS", "type": "service"}]}}}""");

        assertThat(OutboundSubjects.parse(List.of(WITHOUT_ANY, reply), "SYS").orElseThrow())
                .containsExactly("audit.log", "copies.>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"error\": {\"code\": 500}}"})
    void theyAreUnknownUnlessEveryServerReportsThem(String reply) {
        assertThat(OutboundSubjects.parse(List.of(WITHOUT_ANY, JsonText.parseOrMissing(reply)), "SYS"))
                .isEmpty();
        assertThat(OutboundSubjects.parse(List.of(), "SYS")).isEmpty();
    }
}
