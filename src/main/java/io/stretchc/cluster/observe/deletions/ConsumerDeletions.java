package io.stretchc.cluster.observe.deletions;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.monitoring.ConsumerActivity;
import io.stretchc.cluster.observe.monitoring.StreamReading;
import io.stretchc.cluster.snapshot.ConsumerDeletion;
import io.stretchc.cluster.snapshot.ConsumerDeletion.Outcome;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Follows the API traffic of one account, and knows which durable consumers its clients have deleted and not created again.
 * Only a consumer that a snapshot has shown before can be identified. Thread-safe.
 */
public final class ConsumerDeletions {
    private static final String DELETE = "$JS.API.CONSUMER.DELETE.";
    private static final String CREATE = "$JS.API.CONSUMER.CREATE.";
    private static final String CREATE_DURABLE = "$JS.API.CONSUMER.DURABLE.CREATE.";
    private static final String AUDIT = "$JS.EVENT.ADVISORY.API";

    public static final List<String> REQUEST_SUBJECTS = List.of(DELETE + ">", CREATE + ">", CREATE_DURABLE + ">");

    /** The subjects whose messages {@link #accept} needs, in the order of their arrival. */
    public static final List<String> SUBJECTS =
            Stream.concat(REQUEST_SUBJECTS.stream(), Stream.of(AUDIT)).toList();

    private final String account;

    // The keys are the ends of the subjects, STREAM.CONSUMER.
    private final Map<String, ConsumerDeletion> possible = new HashMap<>();
    private final Map<String, ConsumerDeletion> requested = new HashMap<>();
    private final Map<String, ConsumerDeletion> confirmed = new TreeMap<>();

    public ConsumerDeletions(String account) {
        this.account = account;
    }

    /** Records which consumers of a stream later requests would delete. */
    public synchronized void observe(StreamState stream) {
        for (ConsumerState consumer : stream.consumers()) {
            Instant created = consumer.created();
            if (consumer.durable() && created != null) {
                possible.put(
                        keyOf(stream.name(), consumer.name()),
                        new ConsumerDeletion(account, stream.name(), consumer.name(), created, /* isFollowed= */ true));
            }
        }
    }

    public synchronized void accept(String subject, String payload) {
        if (subject.startsWith(DELETE)) {
            String key = subject.substring(DELETE.length());
            Optional.ofNullable(possible.get(key)).ifPresent(deletion -> requested.put(key, deletion));
        } else if (subject.equals(AUDIT)) {
            confirm(payload);
        } else {
            forgetIfCreated(JsonText.parseOrMissing(payload));
        }
    }

    /** Decides the open requests, for a caller that gets no advisories. */
    synchronized void settleRequests(boolean areAccepted) {
        if (areAccepted) {
            confirmed.putAll(requested);
        }
        requested.clear();
    }

    /** A request that arrives late can meet the snapshot of a later consumer, which is younger than the advisory. */
    private void confirm(String payload) {
        if (requested.isEmpty()) {
            return;
        }
        JsonNode advisory = JsonText.parseOrMissing(payload);
        String subject = advisory.path("subject").asText();
        boolean isSuccess = JsonText.parseOrMissing(advisory.path("response").asText())
                .path("success")
                .asBoolean();
        if (!subject.startsWith(DELETE) || !isSuccess) {
            return;
        }
        String key = subject.substring(DELETE.length());
        Instant deleted = StreamReading.parseTime(advisory.path("timestamp")).orElse(Instant.MIN);
        Optional.ofNullable(requested.remove(key))
                .filter(deletion -> deleted.isAfter(deletion.created()))
                .ifPresent(deletion -> confirmed.put(key, deletion));
    }

    /**
     * Creations are taken from the requests, because a server also reports success when it brings a consumer back. A mere
     * update, such as that of a repair, cannot create one.
     */
    private void forgetIfCreated(JsonNode request) {
        if (request.path("action").asText().equals("update")) {
            return;
        }
        for (String field : List.of("durable_name", "name")) {
            String key = keyOf(
                    request.path("stream_name").asText(),
                    request.path("config").path(field).asText());
            requested.remove(key);
            confirmed.remove(key);
        }
    }

    /** Must be called when messages may have been missed: with one of them, a client could have claimed a consumer. */
    public synchronized void recordInterruption() {
        requested.clear();
        confirmed.replaceAll((key, deletion) -> deletion.interrupted());
    }

    public synchronized List<ConsumerDeletion> confirmed() {
        return List.copyOf(confirmed.values());
    }

    /** Asks the leader of the deleted consumer, because another replica may have yet to apply the deletion. */
    public static Outcome readOutcome(ConsumerDeletion deletion, ClusterQuery connection, Duration timeout)
            throws QueryFault {
        ClusterQuery.Reply reply =
                connection.ask("$JS.API.CONSUMER.INFO." + keyOf(deletion.stream(), deletion.consumer()), "", timeout);
        if (reply.hasError(ErrorCode.CONSUMER_NOT_FOUND) || reply.hasError(ErrorCode.STREAM_NOT_FOUND)) {
            return Outcome.NOT_SEEN_AGAIN;
        }
        JsonNode info = reply.tree();
        if (!info.path("cluster").hasNonNull("leader")) {
            return Outcome.UNKNOWN;
        }
        if (!StreamReading.parseTime(info.path("created")).equals(Optional.of(deletion.created()))) {
            return Outcome.NOT_SEEN_AGAIN;
        }
        return ConsumerActivity.findUnused(info).isPresent() ? Outcome.BACK_UNUSED : Outcome.BACK_IN_USE;
    }

    private static String keyOf(String stream, String consumer) {
        return stream + "." + consumer;
    }
}
