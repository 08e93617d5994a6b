package io.stretchc.cluster.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.Optional;

/**
 * The error in a response of the JetStream API.
 *
 * @param status the HTTP-like status, {@code code} in the response
 * @param errorCode {@code err_code} in the response; 0 if there is none
 */
public record JetStreamApiError(int status, int errorCode, String description) {
    /** Stands for a response that cannot be parsed. */
    public static final JetStreamApiError NOT_JSON = new JetStreamApiError(0, 0, "the response is not JSON");

    private static final int SERVICE_UNAVAILABLE = 503;

    /** Errors that were seen to clear by themselves on real servers, during elections, moves and membership changes. */
    private static final List<ErrorCode> RETRYABLE = List.of(
            ErrorCode.NO_SUITABLE_PEERS,
            ErrorCode.CLUSTER_UNAVAILABLE,
            ErrorCode.INSUFFICIENT_RESOURCES,
            ErrorCode.REPLICAS_NOT_SUPPORTED,
            ErrorCode.PEER_REMAP_FAILED,
            ErrorCode.STREAM_MOVE_IN_PROGRESS,
            ErrorCode.STREAM_MOVE_NOT_IN_PROGRESS,
            ErrorCode.MEMBERSHIP_CHANGE_IN_PROGRESS,
            ErrorCode.STREAM_RECONFIGURATION_IN_PROGRESS);

    /** Returns the error of a response, {@link #NOT_JSON} if it is malformed, or empty if it reports success. */
    public static Optional<JetStreamApiError> parse(String response) {
        try {
            return from(JsonText.parse(response));
        } catch (JsonProcessingException e) {
            return Optional.of(NOT_JSON);
        }
    }

    /** Returns the error of a parsed response, or empty if it has none. */
    public static Optional<JetStreamApiError> from(JsonNode response) {
        JsonNode error = response.path("error");
        if (!error.isObject()) {
            return Optional.empty();
        }
        return Optional.of(new JetStreamApiError(
                error.path("code").asInt(),
                error.path("err_code").asInt(),
                error.path("description").asText().strip()));
    }

    /** Creates the retryable error 503/0, which stands for a request that got no response. */
    public static JetStreamApiError unavailable(String description) {
        return new JetStreamApiError(SERVICE_UNAVAILABLE, 0, description);
    }

    public boolean is(ErrorCode code) {
        return errorCode == code.number();
    }

    /** Returns whether the status is 503. */
    public boolean isUnavailable() {
        return status == SERVICE_UNAVAILABLE;
    }

    /** Returns whether the same request may succeed later without anybody's intervention. */
    public boolean isRetryable() {
        return isUnavailable() || RETRYABLE.stream().anyMatch(this::is);
    }

    /** Formats the error for messages and journals, as in {@code 400/10005 no suitable peers}. */
    public String text() {
        return equals(NOT_JSON) ? description : status + "/" + errorCode + " " + description;
    }
}
