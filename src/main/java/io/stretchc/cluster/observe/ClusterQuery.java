package io.stretchc.cluster.observe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A connection to one account of a cluster, for observation only. It changes nothing by itself. */
public interface ClusterQuery extends AutoCloseable {
    /**
     * Asks all servers at once and collects their answers. Their number is unknown, so this waits until no answer has
     * come for a while.
     *
     * @param quiet the time without an answer after which no more are expected; longer where the last answer took longer
     * @param deadline the longest time in total
     * @return the answers, in the order in which they came; empty if nobody answered
     */
    List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) throws QueryFault;

    /**
     * The same, but stops waiting once an answer says that nobody else will answer.
     *
     * @param alone tells whether an answer says so
     */
    default List<String> askAll(
            String subject, String payload, Duration quiet, Duration deadline, Predicate<String> alone)
            throws QueryFault {
        return askAll(subject, payload, quiet, deadline);
    }

    /**
     * Servers that sent a greeting at the addresses of this connection, before any login. This is the only place where
     * servers of another cluster, or cut off from this one, are seen.
     */
    default List<Doorkeeper> doorkeepers() {
        return List.of();
    }

    /** A server as it greets a new connection; {@code cluster} is empty outside any cluster. */
    record Doorkeeper(String id, String name, String cluster, String version) {}

    /** Gives the cluster this time before the next request. A cluster that no real time passes for needs none. */
    default void pause(Duration time) throws QueryFault {}

    /** The id of the connected server, {@code N...}; empty if it is unknown. */
    default String serverId() {
        return "";
    }

    /**
     * Returns whether a server that had answered a request to all servers is gone since, as a later request to it
     * showed.
     */
    default boolean gone(String serverId) {
        return false;
    }

    /**
     * Connects to another server, because the connected one seems to miss the answers of a server that runs. On 2.12.15,
     * that can happen after a reload that changed the list of routes, and lasts until one of the two restarts.
     *
     * @return whether another look may now see more
     */
    default boolean switchServer() throws QueryFault {
        return false;
    }

    /**
     * Sends a request and takes the first answer.
     *
     * @param deadline the longest time to wait; while a large answer comes in, the time begins anew
     */
    Reply ask(String subject, String payload, Duration deadline) throws QueryFault;

    /**
     * The same, but stops waiting once no answer can come.
     *
     * @param futile tells whether no answer can come; called several times a second
     */
    default Reply ask(String subject, String payload, Duration deadline, BooleanSupplier futile) throws QueryFault {
        return ask(subject, payload, deadline);
    }

    /**
     * Asks all servers repeatedly until closed, and passes on each answer from another thread.
     *
     * @param every the time between requests
     */
    default Ongoing keepAsking(String subject, Duration every, Consumer<String> answers) throws QueryFault {
        throw new UnsupportedOperationException(subject);
    }

    /** Answers requests on a subject with always the same text until closed. */
    default Ongoing answer(String subject, String text) throws QueryFault {
        throw new UnsupportedOperationException(subject);
    }

    /** An activity that goes on until it is closed. */
    interface Ongoing extends AutoCloseable {
        @Override
        void close();
    }

    @Override
    void close();

    /** The outcome of a request to one responder. */
    sealed interface Reply {
        /** The answer as JSON; missing if there is none, or if it is something else. */
        default JsonNode tree() {
            return this instanceof Answer answer ? JsonText.tree(answer.text()) : MissingNode.getInstance();
        }

        /** Returns the JetStream error in the response. Empty on success, and also if there was no response. */
        default Optional<JetStreamApiError> error() {
            return this instanceof Answer answer ? JetStreamApiError.parse(answer.text()) : Optional.empty();
        }

        /** Returns whether a server responded with the given JetStream error. */
        default boolean hasError(ErrorCode code) {
            return error().filter(error -> error.is(code)).isPresent();
        }

        /** A server responded. */
        record Answer(String text) implements Reply {}

        /** Nobody listens on the subject (nats-server's status 503). */
        record NobodyThere() implements Reply {}

        /** No answer came in time; the request may still have been carried out. */
        record TimedOut() implements Reply {}

        /** The connection broke while the answer of a server was awaited, and the answer may have been under way. */
        record Lost() implements Reply {}
    }
}
