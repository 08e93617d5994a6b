package io.stretchc.cluster.observe.deletions;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.platform.json.JsonText;

/** The header with which a request to the JetStream API reaches the system account. */
final class ClientHeader {
    private ClientHeader() {}

    /** A request that another account has imported names the owner of the stream as its service. */
    static String accountOf(String value) {
        JsonNode info = JsonText.parseOrMissing(value);
        return info.path("svc").asText(info.path("acc").asText());
    }
}
