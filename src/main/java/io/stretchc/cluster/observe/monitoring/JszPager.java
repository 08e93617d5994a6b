package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.QueryFault;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Reads the streams of all accounts of one server, in replies of a bounded number of accounts.
 *
 * <p>Offsets alone do not give a complete result. Accounts that come and go shift the pages, and up to 2.10.27 and in
 * 2.11.0 and 2.11.1, the page at offset 0 is a random choice. So if there is more than one page, a single request lists
 * the names of all accounts, and each listed account that is on no page is requested by name. The result then has
 * every account that existed throughout.
 *
 * <p>An instance reads once.
 */
public final class JszPager {
    /** nats-server (2.9 to 2.15) pages JSZ by account, so a reply is at least as large as its largest account. */
    private static final int ACCOUNTS_PER_PAGE = 20;

    /** A server counts its accounts a moment after it lists them, so the two differ if one is added in between. */
    private static final int MAX_LISTINGS = 3;

    /** Sends JSZ requests to one server. */
    public interface Endpoint {
        /** Returns the reply without its streams. After a failure, which it records, the reply has no {@code data}. */
        JsonNode request(ObjectNode options, Consumer<StreamReport> streams) throws QueryFault;
    }

    /**
     * What was read besides the streams.
     *
     * @param firstPage a missing node if the server did not respond
     * @param accounts the accounts whose streams were read
     */
    public record Result(JsonNode firstPage, Set<String> accounts, boolean isComplete) {}

    private final Endpoint endpoint;
    private final ObjectNode details;
    private final Consumer<StreamReport> streams;
    private final Consumer<String> failures;
    private final Set<String> readAccounts = new TreeSet<>();

    /**
     * Creates a pager.
     *
     * @param details the options that select what is reported about each account
     * @param streams receives each stream once
     * @param failures receives the reason if the server responds, but not with all accounts
     */
    public JszPager(Endpoint endpoint, ObjectNode details, Consumer<StreamReport> streams, Consumer<String> failures) {
        this.endpoint = endpoint;
        this.details = details;
        this.streams = streams;
        this.failures = failures;
    }

    /** Returns the options of a request for all accounts. Without a limit, servers report only 1,024. */
    static ObjectNode allAccounts() {
        return JsonNodeFactory.instance.objectNode().put("accounts", true).put("limit", Integer.MAX_VALUE);
    }

    /** Returns the options of a request for the streams of these accounts. JSZ can select one account, but not several. */
    public static ObjectNode streamsOf(SortedSet<String> accounts) {
        ObjectNode request = allAccounts();
        if (accounts.size() == 1) {
            request.put("account", accounts.first());
        }
        return request.put("streams", true);
    }

    public Result read() throws QueryFault {
        JsonNode firstPage = readStreams(pageAt(0));
        boolean isOnlyPage = readAccounts.size() < ACCOUNTS_PER_PAGE && readAccounts.size() >= totalAccounts(firstPage);
        boolean isComplete = hasSucceeded(firstPage) && (isOnlyPage || readRemainingAccounts());
        return new Result(firstPage, readAccounts, isComplete);
    }

    private boolean readRemainingAccounts() throws QueryFault {
        Optional<List<String>> accounts = listAccounts();
        return accounts.isPresent() && readByPage(accounts.get()) && readByName(accounts.get());
    }

    /** Returns the names of all accounts in the order of the pages; empty if they are unknown. */
    private Optional<List<String>> listAccounts() throws QueryFault {
        for (int attempt = 1; ; attempt++) {
            JsonNode reply = endpoint.request(allAccounts(), stream -> {});
            if (!isUsable(reply)) {
                return Optional.empty();
            }
            List<String> names = JszParser.accountNames(reply);
            if (names.size() >= totalAccounts(reply)) {
                return Optional.of(names.stream().sorted().toList());
            }
            if (attempt == MAX_LISTINGS) {
                failures.accept("reported only " + names.size() + " of its " + totalAccounts(reply)
                        + " accounts, despite retries");
                return Optional.empty();
            }
        }
    }

    private boolean readByPage(List<String> accounts) throws QueryFault {
        int offset = 1; // the first at which every version sorts
        while (offset < accounts.size()) {
            if (readAccounts.contains(accounts.get(offset))) {
                offset++;
            } else if (isUsable(readStreams(pageAt(offset)))) {
                offset += ACCOUNTS_PER_PAGE;
            } else {
                return false;
            }
        }
        return true;
    }

    /** A reply without the account proves that it is gone. 2.9 then reports other accounts, up to the limit. */
    private boolean readByName(List<String> accounts) throws QueryFault {
        for (String account : accounts) {
            if (!readAccounts.contains(account)
                    && !isUsable(readStreams(
                            details.deepCopy().put("account", account).put("limit", 1)))) {
                return false;
            }
        }
        return true;
    }

    private ObjectNode pageAt(int offset) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("accounts", true)
                .<ObjectNode>setAll(details)
                .put("offset", offset)
                .put("limit", ACCOUNTS_PER_PAGE);
    }

    /** Skips accounts that were read before: a busy stream would otherwise seem to have two replicas on this server. */
    private JsonNode readStreams(ObjectNode options) throws QueryFault {
        JsonNode reply = endpoint.request(options, stream -> {
            if (!readAccounts.contains(stream.account())) {
                streams.accept(stream);
            }
        });
        readAccounts.addAll(JszParser.accountNames(reply));
        return reply;
    }

    /** A server that shuts down reports no accounts, which does not mean that they are gone. */
    private boolean isUsable(JsonNode reply) {
        if (reply.path("data").path("disabled").asBoolean()) {
            failures.accept("stopped JetStream while its streams were read");
            return false;
        }
        return hasSucceeded(reply);
    }

    private static boolean hasSucceeded(JsonNode reply) {
        return reply.has("data") && !reply.has("error");
    }

    private static int totalAccounts(JsonNode reply) {
        return reply.path("data").path("accounts").asInt();
    }
}
