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
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.calls.JetStreamApi.Response;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Sends the purges and deletions of clients again, each narrowed to what the leader has removed already. That changes
 * nothing that clients read, and removes those messages from a follower that still has them (2.12.15, 2.15.4).
 */
public record DeletionRepeater(JetStreamApi api, StreamId stream) {
    private static final Reply REPEATED = Reply.success("repeated");

    /** Each gap takes a request, so a stream with more is left to a repair plan. */
    private static final int MAX_GAPS = 20_000;

    private static final int PARALLELISM = 32;

    public Reply repeat(List<ClientDeletion> deletions) throws QueryFault {
        // Whatever is published from now on has a higher sequence, and so is safe from every purge.
        Response info = request("INFO", newRequest());
        if (!info.isSuccess()) {
            return info.toReply();
        }
        JsonNode state = info.reply().tree().path("state");
        long end = state.path("last_seq").asLong() + 1;
        return sendAll(deletions.stream()
                .<Callable<Reply>>map(
                        deletion -> () -> repeatAny(deletion, info.reply().tree(), end))
                .toList());
    }

    /** Their order does not matter. One at a time, the requests to a distant leader would be slower than those of clients. */
    private static Reply sendAll(List<Callable<Reply>> requests) throws QueryFault {
        for (int from = 0; from < requests.size(); from += PARALLELISM) {
            List<Reply> replies = Threads.runAll(
                    "repeat",
                    PARALLELISM,
                    requests.subList(from, Math.min(requests.size(), from + PARALLELISM)),
                    QueryFault.class,
                    () -> QueryFault.lost("Interrupted while repeating deletions."));
            Optional<Reply> failure =
                    replies.stream().filter(reply -> !reply.equals(REPEATED)).findFirst();
            if (failure.isPresent()) {
                return failure.get();
            }
        }
        return REPEATED;
    }

    private Reply repeatAny(ClientDeletion deletion, JsonNode info, long end) throws QueryFault {
        if (deletion instanceof Purge purge) {
            return repeat(purge, end);
        }
        if (deletion instanceof Single single) {
            return repeat(single, end);
        }
        Reply purged = repeat(Purge.EVERYTHING, end);
        boolean canDeleteGaps = !info.at("/config/deny_delete").asBoolean()
                && info.at("/state/num_deleted").asLong() <= MAX_GAPS;
        return purged.equals(REPEATED) && canDeleteGaps ? deleteGaps() : purged;
    }

    /** The client may have asked to erase a message, so each is erased. */
    private Reply deleteGaps() throws QueryFault {
        Response info = request("INFO", newRequest().put("deleted_details", true));
        if (!info.isSuccess()) {
            return info.toReply();
        }
        return sendAll(info.reply()
                .tree()
                .at("/state/deleted")
                .valueStream()
                .<Callable<Reply>>map(sequence -> () -> delete(new Single(sequence.asLong(), /* erases= */ true)))
                .toList());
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
        return delete(deletion);
    }

    private Reply delete(Single deletion) throws QueryFault {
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
