package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import java.util.List;

/**
 * The result of a server's own health check, HEALTHZ.
 *
 * @param answered whether the server gave a result
 * @param errors those that two checks in a row have reported
 */
public record ServerHealth(
        @JsonProperty("answered") boolean answered,
        @JsonProperty("errors") @Stored(optional = true) List<Failure> errors) {

    public static final ServerHealth UNANSWERED = new ServerHealth(/* answered= */ false, List.of());

    public ServerHealth {
        errors = List.copyOf(errors);
    }

    /**
     * One error of a health check. The names are empty where it is not about an account, a stream or a consumer.
     *
     * @param text the server's own description
     * @param stopped whether the replica has stopped after a write error. It stays so until its server restarts
     */
    public record Failure(
            @JsonProperty("account") @Stored(optional = true)
            String account,

            @JsonProperty("stream") @Stored(optional = true) String stream,

            @JsonProperty("consumer") @Stored(optional = true)
            String consumer,

            @JsonProperty("text") String text,

            @JsonProperty("stopped") @Stored(optional = true)
            boolean stopped) {

        public boolean isAbout(StreamState state) {
            return account.equals(state.account()) && stream.equals(state.name());
        }

        public boolean isAboutServer() {
            return account.isEmpty();
        }
    }
}
