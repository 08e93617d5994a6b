package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import java.util.List;
import java.util.function.Predicate;

/**
 * The result of a server's own health check, HEALTHZ, and of the check that its streams are subscribed to their subjects.
 *
 * @param answered whether the server gave a result
 * @param errors those that two checks in a row have reported
 * @param inactiveStreams the streams that this server leads, and that receive no messages
 * @param subscriptionsUnknown whether the server has not answered a request that would show such streams
 */
public record ServerHealth(
        @JsonProperty("answered") boolean answered,
        @JsonProperty("errors") @Stored(optional = true) List<Failure> errors,

        @JsonProperty("inactive_streams") @Stored(optional = true)
        List<InactiveStream> inactiveStreams,

        @JsonProperty("subscriptions_unknown") @Stored(optional = true)
        boolean subscriptionsUnknown) {

    public static final ServerHealth UNANSWERED = new ServerHealth(/* answered= */ false, List.of());

    public ServerHealth {
        errors = List.copyOf(errors);
        inactiveStreams = List.copyOf(inactiveStreams);
    }

    /** Creates the result of HEALTHZ alone. */
    public ServerHealth(boolean answered, List<Failure> errors) {
        this(answered, errors, List.of(), /* subscriptionsUnknown= */ false);
    }

    /** Returns this result without the selected errors. */
    public ServerHealth without(Predicate<Failure> isGone) {
        return new ServerHealth(
                answered, errors.stream().filter(isGone.negate()).toList(), inactiveStreams, subscriptionsUnknown);
    }

    /** Returns the inactive streams of a server; none if it was not checked. */
    public static List<InactiveStream> inactiveStreamsOf(ServerState server) {
        ServerHealth health = server.live().health();
        return health == null ? List.of() : health.inactiveStreams();
    }

    /** Returns the inactive streams that need a restart of a server. Followers have the same defect as their leader. */
    public static List<StreamState> inactiveStreamsOn(ServerName server, ClusterSnapshot snapshot) {
        return snapshot.servers().stream()
                .flatMap(leader -> inactiveStreamsOf(leader).stream())
                .flatMap(inactive -> snapshot.stream(inactive.account(), inactive.stream()).stream())
                .filter(stream -> stream.hasMember(server))
                .toList();
    }

    /** A stream whose leader is not subscribed to the stream's subjects. */
    public record InactiveStream(
            @JsonProperty("account") String account,
            @JsonProperty("stream") String stream) {}

    /**
     * One error of a health check. The names are empty where it is not about an account, a stream or a consumer.
     *
     * @param text the server's own description
     * @param stopped whether the replica has stopped after a write error. It stays so until its server restarts
     * @param unloaded whether the server has failed to load or create the replica
     * @param rejected whether the write error is a message in the Raft log that the replica refuses to store
     */
    public record Failure(
            @JsonProperty("account") @Stored(optional = true)
            String account,

            @JsonProperty("stream") @Stored(optional = true) String stream,

            @JsonProperty("consumer") @Stored(optional = true)
            String consumer,

            @JsonProperty("text") String text,

            @JsonProperty("stopped") @Stored(optional = true)
            boolean stopped,

            @JsonProperty("unloaded") @Stored(optional = true)
            boolean unloaded,

            @JsonProperty("rejected") @Stored(optional = true)
            boolean rejected) {

        public boolean isAbout(StreamState state) {
            return account.equals(state.account()) && stream.equals(state.name());
        }

        public boolean isAboutServer() {
            return account.isEmpty();
        }
    }
}
