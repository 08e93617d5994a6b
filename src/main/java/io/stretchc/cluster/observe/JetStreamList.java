package io.stretchc.cluster.observe;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reads the paged listings of the JetStream API. */
public final class JetStreamList {
    private static final int MAX_PAGES = 10_000;
    private static final Duration ACCOUNT_LOADING_TIME = Duration.ofMillis(200);

    private JetStreamList() {}

    /** A listing could not be read to its end. The message says why, as the end of a sentence. */
    public static final class ListingException extends Exception {
        private final boolean isStreamNotFound;

        private ListingException(String reason) {
            this(reason, /* isStreamNotFound= */ false);
        }

        private ListingException(String reason, boolean isStreamNotFound) {
            super(reason);
            this.isStreamNotFound = isStreamNotFound;
        }

        /** Returns whether the listing was of the consumers of a stream that does not exist. */
        public boolean isStreamNotFound() {
            return isStreamNotFound;
        }
    }

    /**
     * Reads all pages of a listing.
     *
     * @param endpoint the end of the subject, such as {@code STREAM.NAMES}
     * @param key the field that holds the entries
     * @param onEntry receives each entry
     * @return the names of the entries that the server reported as {@code missing}, because they did not respond
     */
    public static SortedSet<String> read(
            ClusterQuery account, String endpoint, String key, Duration timeout, Consumer<JsonNode> onEntry)
            throws QueryFault, ListingException {
        var missing = new TreeSet<String>();
        long offset = 0;
        for (int page = 0; page < MAX_PAGES; page++) {
            Reply reply = requestPage(account, endpoint, offset, timeout);
            JsonNode response = reply.tree();
            if (!response.isObject() || response.path("error").isObject()) {
                throw new ListingException(
                        describeFailure(reply, response), reply.hasError(ErrorCode.STREAM_NOT_FOUND));
            }
            response.path(key).forEach(onEntry);
            response.path("missing").forEach(name -> missing.add(name.asText()));
            // The offset counts the entries that a page covers, whether they responded or not.
            int covered = response.path(key).size() + response.path("missing").size();
            offset += Math.max(covered, response.path("limit").asLong());
            if (covered == 0 || offset >= response.path("total").asLong()) {
                return missing;
            }
        }
        throw new ListingException("the list has more than " + MAX_PAGES + " pages");
    }

    /**
     * In operator mode, a server loads an account on its first use, and enables JetStream for it a moment later. It can
     * reject the request that has caused the loading (2.10.27), so only a second rejection counts.
     */
    private static Reply requestPage(ClusterQuery account, String endpoint, long offset, Duration timeout)
            throws QueryFault {
        String subject = "$JS.API." + endpoint;
        String request = "{\"offset\":" + offset + "}";
        Reply reply = account.ask(subject, request, timeout);
        if (!reply.hasError(ErrorCode.NOT_ENABLED_FOR_ACCOUNT)) {
            return reply;
        }
        account.pause(ACCOUNT_LOADING_TIME);
        return account.ask(subject, request, timeout);
    }

    /** Reads a listing of names, including those reported as {@code missing}. */
    public static SortedSet<String> readNames(ClusterQuery account, String endpoint, String key, Duration timeout)
            throws QueryFault, ListingException {
        var names = new TreeSet<String>();
        SortedSet<String> missing = read(account, endpoint, key, timeout, n -> names.add(n.asText()));
        names.addAll(missing);
        return names;
    }

    private static String describeFailure(Reply reply, JsonNode response) {
        if (reply instanceof Reply.NobodyThere) {
            return "JetStream is not enabled for it";
        }
        if (reply instanceof Reply.TimedOut) {
            return "request timed out (expected without a meta leader)";
        }
        if (!response.isObject()) {
            return "the response is not from a nats-server";
        }
        return response.path("error").path("description").asText("an error");
    }
}
