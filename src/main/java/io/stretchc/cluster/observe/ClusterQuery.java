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

/** A request-reply connection to one account of a cluster. */
public interface ClusterQuery extends AutoCloseable {
    /**
     * Publishes a request and collects the replies of all servers. Their number is unknown, so this waits until replies
     * stop arriving.
     *
     * @param quiet the pause after which no more replies are expected; extended if the last reply took longer
     * @param deadline the total timeout
     * @return the replies in the order of their arrival; empty if there were none
     */
    List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) throws QueryFault;

    /**
     * Collects replies like {@link #askAll(String, String, Duration, Duration)}, but can stop early.
     *
     * @param alone is given each reply in turn, and returns whether those so far show that no other server will reply
     */
    default List<String> askAll(
            String subject, String payload, Duration quiet, Duration deadline, Predicate<String> alone)
            throws QueryFault {
        return askAll(subject, payload, quiet, deadline);
    }

    /**
     * Returns the servers that sent an INFO greeting at the addresses of this connection, before authentication. This
     * is the only way to see servers of another cluster, or servers that are partitioned from this one.
     */
    default List<Doorkeeper> doorkeepers() {
        return List.of();
    }

    /** The identity in a server's INFO greeting. {@code cluster} is empty for a standalone server. */
    record Doorkeeper(String id, String name, String cluster, String version) {}

    /** Sleeps between two requests. Simulated clusters need not implement this. */
    default void pause(Duration time) throws QueryFault {}

    /** Returns the id of the connected server, {@code N...}; empty if it is unknown. */
    default String serverId() {
        return "";
    }

    /** Returns whether a server replied to a ping, but a later request showed that it has stopped. */
    default boolean gone(String serverId) {
        return false;
    }

    /**
     * Reconnects to another server, because the connected one seems to miss the replies of a running server. On 2.12.15
     * that can happen after a reload that changed the routes, and lasts until one of the two restarts.
     *
     * @return whether observing again may now see more
     */
    default boolean switchServer() throws QueryFault {
        return false;
    }

    /**
     * Sends a request and returns the first reply.
     *
     * @param deadline the timeout, which restarts while a large reply is arriving
     */
    Reply ask(String subject, String payload, Duration deadline) throws QueryFault;

    /**
     * Sends a request like {@link #ask(String, String, Duration)}, but can stop waiting early.
     *
     * @param futile returns whether a reply has become impossible; called several times a second
     */
    default Reply ask(String subject, String payload, Duration deadline, BooleanSupplier futile) throws QueryFault {
        return ask(subject, payload, deadline);
    }

    /**
     * Publishes a request periodically until closed, and passes each reply to the consumer on another thread.
     *
     * @param every the interval between requests
     */
    default Ongoing keepAsking(String subject, Duration every, Consumer<String> answers) throws QueryFault {
        throw new UnsupportedOperationException(subject);
    }

    /** Replies to every request on a subject with the given text, until closed. */
    default Ongoing answer(String subject, String text) throws QueryFault {
        throw new UnsupportedOperationException(subject);
    }

    /** A background activity that runs until it is closed. */
    interface Ongoing extends AutoCloseable {
        @Override
        void close();
    }

    @Override
    void close();

    /** The outcome of a request to one responder. */
    sealed interface Reply {
        /** Returns the response as JSON; a missing node if there is none or it is malformed. */
        default JsonNode tree() {
            return this instanceof Answer answer ? JsonText.parseOrMissing(answer.text()) : MissingNode.getInstance();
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

        /** The subject has no responders (status 503). */
        record NobodyThere() implements Reply {}

        /** The request timed out. It may still have been executed. */
        record TimedOut() implements Reply {}

        /** The credentials lack the permission for this request to a server. */
        record Denied() implements Reply {}

        /** The connection broke while the response was awaited. */
        record Lost() implements Reply {}
    }
}
