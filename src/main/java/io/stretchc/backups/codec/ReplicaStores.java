package io.stretchc.backups.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks each server what its own store holds. For a few seconds after a restore, the leader reports followers as current
 * although they have no messages, and a consumer on such a follower delivers nothing (2.12.15).
 *
 * @param system a connection to the system account
 */
public record ReplicaStores(ClusterQuery system) {
    private static final Duration QUIET_PERIOD = Duration.ofMillis(300);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * Returns the last sequence of each replica that reports the stream; empty if this user may not ask the servers.
     */
    public List<Long> lastSequences(String account, String stream) throws QueryFault {
        String request = JsonText.toLine(
                JsonNodeFactory.instance.objectNode().put("account", account).put("streams", true));
        var sequences = new ArrayList<Long>();
        for (String answer : system.askAll("$SYS.REQ.SERVER.PING.JSZ", request, QUIET_PERIOD, TIMEOUT)) {
            for (JsonNode details : JsonText.parseOrMissing(answer).at("/data/account_details")) {
                for (JsonNode replica : details.path("stream_detail")) {
                    if (replica.path("name").asText().equals(stream)) {
                        sequences.add(replica.at("/state/last_seq").asLong());
                    }
                }
            }
        }
        return sequences;
    }
}
