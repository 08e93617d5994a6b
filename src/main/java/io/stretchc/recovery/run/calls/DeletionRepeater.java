package io.stretchc.recovery.run.calls;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.served.ClientDeletion;
import io.stretchc.cluster.served.ClientDeletion.Purge;
import io.stretchc.cluster.served.ClientDeletion.Single;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.calls.JetStreamApi.Response;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;

/**
 * Sends the purges and deletions of clients again, each narrowed to what the leader has removed already. That changes
 * nothing that clients read, and removes those messages from a follower that still has them (2.12.15, 2.15.4).
 */
public record DeletionRepeater(JetStreamApi api, StreamId stream) {
    private static final Reply REPEATED = Reply.success("repeated");

    public Reply repeat(List<ClientDeletion> deletions) throws QueryFault {
        // Whatever is published from now on has a higher sequence, and so is safe from every purge.
        Response info = request("INFO", newRequest());
        if (!info.isSuccess()) {
            return info.toReply();
        }
        JsonNode state = info.reply().tree().path("state");
        long end = state.path("last_seq").asLong() + 1;
        for (ClientDeletion deletion : deletions) {
            Reply reply = deletion instanceof Purge purge ? repeat(purge, end) : repeat((Single) deletion, end);
            if (!reply.equals(REPEATED)) {
                return reply;
            }
        }
        return REPEATED;
    }

    private Reply repeat(Purge purge, long end) throws QueryFault {
        Response first = request("MSG.GET", newRequest().put("seq", 1).put("next_by_subj", purge.filter()));
        if (!first.isSuccess() && !first.hasError(ErrorCode.NO_MESSAGE_FOUND)) {
            return tolerateRejection(first);
        }
        long firstStored = first.reply().tree().at("/message/seq").asLong(end);
        long firstKept = Math.min(Math.min(firstStored, end), purge.firstKept());
        // nats-server takes the sequence 1 for no limit.
        if (firstKept <= 1) {
            return REPEATED;
        }
        ObjectNode request = newRequest().put("seq", firstKept);
        if (!purge.filter().equals(Purge.ALL_SUBJECTS)) {
            request.put("filter", purge.filter());
        }
        return tolerateRejection(request("PURGE", request));
    }

    private Reply repeat(Single deletion, long end) throws QueryFault {
        Response stored = request("MSG.GET", newRequest().put("seq", deletion.sequence()));
        if (stored.isSuccess() || deletion.sequence() >= end) {
            return REPEATED;
        }
        if (!stored.hasError(ErrorCode.NO_MESSAGE_FOUND)) {
            return tolerateRejection(stored);
        }
        return tolerateRejection(request(
                "MSG.DELETE", newRequest().put("seq", deletion.sequence()).put("no_erase", !deletion.erases())));
    }

    /** The leader answers a deletion with "not found". Any other rejection has met the request of the client too. */
    private static Reply tolerateRejection(Response response) {
        return response.error().filter(JetStreamApiError::isRetryable).isPresent() ? response.toReply() : REPEATED;
    }

    private Response request(String operation, ObjectNode request) throws QueryFault {
        return api.request(
                stream.account(), "$JS.API.STREAM." + operation + "." + stream.name(), JsonText.toLine(request));
    }

    private static ObjectNode newRequest() {
        return JsonNodeFactory.instance.objectNode();
    }
}
