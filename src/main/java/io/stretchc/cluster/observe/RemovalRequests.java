package io.stretchc.cluster.observe;

import io.stretchc.cluster.served.AssetId;
import io.stretchc.cluster.served.Removals;
import io.stretchc.platform.json.JsonText;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the requests with which clients remove streams, consumers and messages. Every account imports the JetStream
 * API from the system account, so a subscriber there sees those of all accounts, with the account in a header (2.10.27,
 * 2.12.15, 2.15.4). Thread-safe.
 */
public final class RemovalRequests {
    /** The header that names the account of a request. */
    public static final String CLIENT_HEADER = "Nats-Request-Info";

    /** A kind of request. Its subject ends with the names of what it is about. */
    public enum Kind {
        DELETE_STREAM("STREAM.DELETE.*"),
        PURGE_STREAM("STREAM.PURGE.*"),
        DELETE_MESSAGE("STREAM.MSG.DELETE.*"),
        UPDATE_STREAM("STREAM.UPDATE.*"),
        DELETE_CONSUMER("CONSUMER.DELETE.*.*"),
        RESET_CONSUMER("CONSUMER.RESET.*.*"),
        PURGE_ACCOUNT("ACCOUNT.PURGE.*");

        private final String subject;

        Kind(String endpoint) {
            this.subject = "$JS.API." + endpoint;
        }

        public String subject() {
            return subject;
        }
    }

    private final Set<AssetId> deleted = new HashSet<>();
    private final Set<AssetId> reduced = new HashSet<>();
    private final Set<String> purgedAccounts = new HashSet<>();

    /**
     * Records a request.
     *
     * @param client the value of {@link #CLIENT_HEADER}
     */
    public synchronized void accept(Kind kind, String subject, String client) {
        List<String> tokens = List.of(subject.split("\\.", -1));
        String last = tokens.get(tokens.size() - 1);
        var info = JsonText.parseOrMissing(client);
        // A request that another account has imported names the owner of the stream as its service.
        String account = info.path("svc").asText(info.path("acc").asText());
        switch (kind) {
            case DELETE_STREAM -> deleted.add(AssetId.ofStream(account, last));
            case PURGE_STREAM, DELETE_MESSAGE, UPDATE_STREAM -> reduced.add(AssetId.ofStream(account, last));
            case DELETE_CONSUMER, RESET_CONSUMER ->
                deleted.add(new AssetId(account, tokens.get(tokens.size() - 2), last));
            case PURGE_ACCOUNT -> purgedAccounts.add(last);
        }
    }

    public synchronized Removals toRemovals(Removals.Coverage coverage) {
        return new Removals(coverage, Set.copyOf(deleted), Set.copyOf(reduced), Set.copyOf(purgedAccounts));
    }
}
