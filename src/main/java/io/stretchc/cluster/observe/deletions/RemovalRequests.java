package io.stretchc.cluster.observe.deletions;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.served.AssetId;
import io.stretchc.cluster.served.ClientDeletion;
import io.stretchc.cluster.served.ClientDeletion.Purge;
import io.stretchc.cluster.served.ClientDeletion.Unheard;
import io.stretchc.cluster.served.Removals;
import io.stretchc.platform.json.JsonText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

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

    /** Bounds the memory. Later requests are {@link Unheard}. */
    private static final int MAX_DELETIONS = 200_000;

    private final Map<AssetId, List<ClientDeletion>> deletions = new HashMap<>();
    private int deletionCount;
    private final Set<AssetId> deleted = new HashSet<>();
    private final Set<AssetId> reduced = new HashSet<>();
    private final Set<String> purgedAccounts = new HashSet<>();

    /**
     * Records a request.
     *
     * @param client the value of {@link #CLIENT_HEADER}
     */
    public synchronized void accept(Kind kind, String subject, String client, String payload) {
        List<String> tokens = List.of(subject.split("\\.", -1));
        String last = tokens.get(tokens.size() - 1);
        String account = ClientHeader.accountOf(client);
        switch (kind) {
            case DELETE_STREAM -> deleted.add(AssetId.ofStream(account, last));
            case PURGE_STREAM -> addDeletion(AssetId.ofStream(account, last), parsePurge(payload));
            case DELETE_MESSAGE -> addDeletion(AssetId.ofStream(account, last), parseDeletion(payload));
            case UPDATE_STREAM -> reduced.add(AssetId.ofStream(account, last));
            case DELETE_CONSUMER, RESET_CONSUMER ->
                deleted.add(new AssetId(account, tokens.get(tokens.size() - 2), last));
            case PURGE_ACCOUNT -> purgedAccounts.add(last);
        }
    }

    private void addDeletion(AssetId stream, ClientDeletion deletion) {
        reduced.add(stream);
        List<ClientDeletion> earlier = deletions.computeIfAbsent(stream, id -> new ArrayList<>());
        if (deletionCount < MAX_DELETIONS) {
            deletionCount++;
            earlier.add(deletion);
        } else if (earlier.isEmpty() || !earlier.get(earlier.size() - 1).equals(Unheard.ANY)) {
            earlier.add(Unheard.ANY);
        }
    }

    private static ClientDeletion parsePurge(String payload) {
        JsonNode request = JsonText.parseOrMissing(payload);
        String filter = request.path("filter").asText();
        long firstKept = request.path("seq").asLong();
        return new Purge(filter.isEmpty() ? Purge.ALL_SUBJECTS : filter, firstKept > 1 ? firstKept : Long.MAX_VALUE);
    }

    private static ClientDeletion parseDeletion(String payload) {
        JsonNode request = JsonText.parseOrMissing(payload);
        return new ClientDeletion.Single(
                request.path("seq").asLong(), !request.path("no_erase").asBoolean());
    }

    public synchronized Removals toRemovals(Removals.Coverage coverage) {
        return new Removals(
                coverage,
                Set.copyOf(deleted),
                Set.copyOf(reduced),
                Set.copyOf(purgedAccounts),
                deletions.entrySet().stream()
                        .collect(Collectors.toUnmodifiableMap(
                                Map.Entry::getKey, entry -> List.copyOf(entry.getValue()))));
    }
}
