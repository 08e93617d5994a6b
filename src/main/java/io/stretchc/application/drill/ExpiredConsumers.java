package io.stretchc.application.drill;

import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.lab.load.Applications;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes the assignments that expired consumers of the {@link Applications} have left behind.
 *
 * <p>A server reports an expiry to the meta leader. If there was none, it tries again 30 to 60 s later, unless the
 * assignment has changed meanwhile, as it does in every move of the stream. It then deletes only its replica (2.10.27).
 */
record ExpiredConsumers(Api api) {
    /** Sends a request to the JetStream API of the applications' account. */
    interface Api {
        Reply request(String operation, String payload);
    }

    /** Returns the consumers whose deletion a server has confirmed, as {@code STREAM/CONSUMER}. */
    List<String> deleteAmong(List<StreamState> streams) {
        var deleted = new ArrayList<String>();
        for (StreamState stream : streams) {
            for (ConsumerState consumer : stream.consumers()) {
                if (hasExpired(stream, consumer) && delete(stream, consumer)) {
                    deleted.add(stream.name() + "/" + consumer.name());
                }
            }
        }
        return deleted;
    }

    private boolean delete(StreamState stream, ConsumerState consumer) {
        Reply reply = api.request("CONSUMER.DELETE." + stream.name() + "." + consumer.name(), "");
        return reply.tree().path("success").asBoolean();
    }

    /** Its own server must deny that it exists. One that a plan has left on a lost server gets no such response. */
    private boolean hasExpired(StreamState stream, ConsumerState consumer) {
        return consumer.isListedOnly()
                && consumer.name().startsWith(Applications.EPHEMERAL_PREFIX)
                && api.request("CONSUMER.INFO." + stream.name() + "." + consumer.name(), "")
                        .hasError(ErrorCode.CONSUMER_NOT_FOUND);
    }
}
