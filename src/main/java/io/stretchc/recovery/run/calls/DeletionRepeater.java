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
import io.stretchc.cluster.served.ClientDeletion.Unheard;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.calls.JetStreamApi.Response;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Sends the purges and deletions of clients again, each narrowed to what the leader has removed already. That changes
 * nothing that clients read, and removes those messages from a follower that still has them (2.12.15, 2.15.4).
 *
 * @param trustedLeaders the servers that are known to lack no message that clients have not deleted
 */
public record DeletionRepeater(JetStreamApi api, StreamId stream, List<ServerName> trustedLeaders) {
    private static final Reply REPEATED = Reply.success("repeated");

    /** Each gap takes a request, so a stream with more is left to a repair plan. */
    private static final int MAX_GAPS = 20_000;

    private static final int PARALLELISM = 32;

    public Reply repeat(List<ClientDeletion> deletions) throws QueryFault {
        Response info = request("INFO", newRequest());
        if (info.isSuccess()
                && deletions.contains(Unheard.ANY)
                && canDeleteGaps(info.reply().tree())) {
            info = request("INFO", newRequest().put("deleted_details", true));
        }
        JsonNode original = info.reply().tree();
        Optional<Reply> obstacle = findObstacle(info, original);
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        List<ClientDeletion> requests = replaceUnheard(deletions, original);
        for (int from = 0; from < requests.size(); from += PARALLELISM) {
            Optional<Reply> end =
                    repeatBatch(requests.subList(from, Math.min(requests.size(), from + PARALLELISM)), original);
            if (end.isPresent()) {
                return end.get();
            }
        }
        return REPEATED;
    }

    private static boolean canDeleteGaps(JsonNode info) {
        return !ParsedStreamConfig.from(info.path("config")).deniesDelete()
                && info.at("/state/num_deleted").asLong() <= MAX_GAPS;
    }

    /** The client may have asked to erase a message, so each gap is erased. */
    private static List<ClientDeletion> replaceUnheard(List<ClientDeletion> deletions, JsonNode info) {
        var requests = new ArrayList<>(deletions);
        if (requests.removeIf(Unheard.ANY::equals)) {
            requests.add(Purge.EVERYTHING);
            info.at("/state/deleted").forEach(gap -> requests.add(new Single(gap.asLong(), /* erases= */ true)));
        }
        return requests;
    }

    /**
     * Returns a reply if no further batch may follow. The stream is checked between narrowing the requests and sending them,
     * because its sequences are reset if a client recreates it.
     */
    private Optional<Reply> repeatBatch(List<ClientDeletion> batch, JsonNode original) throws QueryFault {
        // Whatever was published since has a higher sequence, and so is safe from every purge.
        long end = original.at("/state/last_seq").asLong() + 1;
        List<Callable<Reply>> removals = runAll(batch.stream()
                .<Callable<Callable<Reply>>>map(deletion ->
                        () -> deletion instanceof Purge purge ? narrow(purge, end) : narrow((Single) deletion, end))
                .toList());
        Optional<Reply> obstacle = findObstacle(request("INFO", newRequest()), original);
        return obstacle.isPresent()
                ? obstacle
                : runAll(removals).stream()
                        .filter(reply -> !reply.equals(REPEATED))
                        .findFirst();
    }

    /** Returns the reply to end with if nothing may be removed. A deleted stream needs no repetition. */
    private Optional<Reply> findObstacle(Response info, JsonNode original) {
        if (!info.isSuccess()) {
            return Optional.of(info.hasError(ErrorCode.STREAM_NOT_FOUND) ? REPEATED : info.toReply());
        }
        JsonNode current = info.reply().tree();
        if (!current.path("created").equals(original.path("created"))) {
            return Optional.of(Reply.transientFailure("the stream was created again"));
        }
        String leader = current.at("/cluster/leader").asText();
        return trustedLeaders.stream().map(ServerName::text).anyMatch(leader::equals)
                ? Optional.empty()
                : Optional.of(Reply.transientFailure("the leader of the stream has changed"));
    }

    /** Their order does not matter. One at a time, the requests to a distant leader would be slower than those of clients. */
    private static <T> List<T> runAll(List<Callable<T>> requests) throws QueryFault {
        return Threads.runAll(
                "repeat",
                PARALLELISM,
                requests,
                QueryFault.class,
                () -> QueryFault.lost("Interrupted while repeating deletions."));
    }

    private Callable<Reply> narrow(Purge purge, long end) throws QueryFault {
        Response first = request("MSG.GET", newRequest().put("seq", 1).put("next_by_subj", purge.filter()));
        if (!first.isSuccess() && !first.hasError(ErrorCode.NO_MESSAGE_FOUND)) {
            return () -> tolerateRejection(first);
        }
        long firstStored = first.reply().tree().at("/message/seq").asLong(end);
        long firstKept = Math.min(Math.min(firstStored, end), purge.firstKept());
        // nats-server takes the sequence 1 for no limit.
        if (firstKept <= 1) {
            return () -> REPEATED;
        }
        ObjectNode request = newRequest().put("seq", firstKept);
        if (!purge.filter().equals(Purge.ALL_SUBJECTS)) {
            request.put("filter", purge.filter());
        }
        return () -> tolerateRejection(request("PURGE", request));
    }

    private Callable<Reply> narrow(Single deletion, long end) throws QueryFault {
        Response stored = request("MSG.GET", newRequest().put("seq", deletion.sequence()));
        if (stored.isSuccess() || deletion.sequence() >= end) {
            return () -> REPEATED;
        }
        if (!stored.hasError(ErrorCode.NO_MESSAGE_FOUND)) {
            return () -> tolerateRejection(stored);
        }
        return () -> tolerateRejection(request(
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
