package io.stretchc.cluster.observe;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Follows the API traffic of one account, and knows which consumers its clients have deleted and not created again.
 * Creations are taken from the requests, because a server also reports success when it brings a consumer back by
 * itself. Thread-safe.
 */
public final class ConsumerDeletions {
    private static final String DELETE = "$JS.API.CONSUMER.DELETE.";
    private static final String CREATE = "$JS.API.CONSUMER.CREATE.";
    private static final String CREATE_DURABLE = "$JS.API.CONSUMER.DURABLE.CREATE.";
    private static final String AUDIT = "$JS.EVENT.ADVISORY.API";

    /** The subjects whose messages {@link #accept} needs, in the order of their arrival. */
    public static final List<String> SUBJECTS = List.of(DELETE + ">", CREATE + ">", CREATE_DURABLE + ">", AUDIT);

    private enum State {
        REQUESTED,
        CONFIRMED
    }

    /** The keys are the ends of the subjects, {@code STREAM.CONSUMER}. */
    private final Map<String, State> deletions = new ConcurrentHashMap<>();

    public void accept(String subject, String payload) {
        if (subject.startsWith(DELETE)) {
            deletions.putIfAbsent(subject.substring(DELETE.length()), State.REQUESTED);
        } else if (subject.equals(AUDIT)) {
            confirm(payload);
        } else {
            JsonNode request = JsonText.parseOrMissing(payload);
            for (String key : List.of("durable_name", "name")) {
                deletions.remove(keyOf(
                        request.path("stream_name").asText(),
                        request.path("config").path(key).asText()));
            }
        }
    }

    private void confirm(String payload) {
        if (deletions.isEmpty()) {
            return;
        }
        JsonNode advisory = JsonText.parseOrMissing(payload);
        String subject = advisory.path("subject").asText();
        if (subject.startsWith(DELETE)
                && JsonText.parseOrMissing(advisory.path("response").asText())
                        .path("success")
                        .asBoolean()) {
            deletions.replace(subject.substring(DELETE.length()), State.CONFIRMED);
        }
    }

    /** Must be called when messages may have been missed: one of them could have created a consumer again. */
    public void forgetAll() {
        deletions.clear();
    }

    public boolean wasDeleted(String stream, String consumer) {
        return deletions.get(keyOf(stream, consumer)) == State.CONFIRMED;
    }

    private static String keyOf(String stream, String consumer) {
        return stream + "." + consumer;
    }
}
