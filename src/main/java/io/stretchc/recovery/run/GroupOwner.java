package io.stretchc.recovery.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;

/**
 * The stream or consumer that a Raft group replicates.
 *
 * @param consumer empty for the stream itself
 */
record GroupOwner(StreamId stream, String consumer) {
    String path() {
        return consumer.isEmpty() ? stream.path() : stream.path() + "/" + consumer;
    }

    /**
     * Sends the unchanged configuration, if there are credentials for the account. Every member then takes the assigned
     * peers again, also without a leader (2.12.15, 2.14.11).
     */
    void resendConfig(Cluster cluster, ClusterSnapshot snapshot) throws QueryFault {
        if (cluster.account(stream.account()).isEmpty()) {
            return;
        }
        var api = new JetStreamApi(cluster);
        if (consumer.isEmpty()) {
            Optional<Call> update = new StreamUpdater(api, snapshot).resend(stream, response -> {});
            if (update.isPresent()) {
                update.get().make();
            }
            return;
        }
        Optional<ConsumerState> state = stream.in(snapshot).flatMap(observed -> observed.consumer(consumer));
        if (state.isPresent()) {
            resendConsumerConfig(api, state.get());
        }
    }

    /** A consumer without a leader does not report its configuration, so that of its replicas is used. */
    private void resendConsumerConfig(JetStreamApi api, ConsumerState state) throws QueryFault {
        String path = stream.name() + "." + consumer;
        JsonNode config = state.live() == null
                ? JsonText.parseOrMissing(state.json())
                : api.request(stream.account(), "$JS.API.CONSUMER.INFO." + path, "")
                        .reply()
                        .tree()
                        .path("config");
        if (config.isObject()) {
            ObjectNode request = JsonNodeFactory.instance
                    .objectNode()
                    .put("stream_name", stream.name())
                    .put("action", "update");
            request.set("config", config);
            api.request(stream.account(), "$JS.API.CONSUMER.CREATE." + path, JsonText.toLine(request));
        }
    }
}
