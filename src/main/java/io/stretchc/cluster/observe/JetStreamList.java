package io.stretchc.cluster.observe;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reads the paged listings of the JetStream API. */
public final class JetStreamList {
    private static final int MOST_PAGES = 10_000;

    private JetStreamList() {}

    /** A listing could not be read to its end. The message says why, as the end of a sentence. */
    public static final class Unlisted extends Exception {
        private Unlisted(String why) {
            super(why);
        }
    }

    /**
     * Reads all pages of a listing.
     *
     * @param what the end of the subject, such as {@code STREAM.NAMES}
     * @param key the field that holds the entries
     * @param entry receives each entry
     * @return the names of the entries that the server reported as {@code missing}, because they did not respond
     */
    public static SortedSet<String> read(
            ClusterQuery account, String what, String key, Duration limit, Consumer<JsonNode> entry)
            throws QueryFault, Unlisted {
        var missing = new TreeSet<String>();
        long offset = 0;
        for (int page = 0; page < MOST_PAGES; page++) {
            Reply reply = account.ask("$JS.API." + what, "{\"offset\":" + offset + "}", limit);
            JsonNode answer = reply.tree();
            if (!answer.isObject() || answer.path("error").isObject()) {
                throw new Unlisted(why(reply, answer));
            }
            answer.path(key).forEach(entry);
            answer.path("missing").forEach(name -> missing.add(name.asText()));
            // The offset counts the entries that a page covers, whether they responded or not.
            int covered = answer.path(key).size() + answer.path("missing").size();
            offset += Math.max(covered, answer.path("limit").asLong());
            if (covered == 0 || offset >= answer.path("total").asLong()) {
                return missing;
            }
        }
        throw new Unlisted("the list has more than " + MOST_PAGES + " pages");
    }

    /** Reads a listing of names, including those reported as {@code missing}. */
    public static SortedSet<String> names(ClusterQuery account, String what, String key, Duration limit)
            throws QueryFault, Unlisted {
        var names = new TreeSet<String>();
        SortedSet<String> missing = read(account, what, key, limit, n -> names.add(n.asText()));
        names.addAll(missing);
        return names;
    }

    private static String why(Reply reply, JsonNode answer) {
        if (reply instanceof Reply.NobodyThere) {
            return "JetStream is not enabled for it";
        }
        if (reply instanceof Reply.TimedOut) {
            return "no answer in time, as without a meta leader";
        }
        if (!answer.isObject()) {
            return "the answer is not from a nats-server";
        }
        return answer.path("error").path("description").asText("an error");
    }
}
