package io.stretchc.backups.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.backups.manifest.BackupManifest.Consumer;
import io.stretchc.backups.manifest.BackupManifest.Position;
import io.stretchc.backups.manifest.BackupManifest.State;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.JetStreamList;
import io.stretchc.cluster.observe.JetStreamList.ListingException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/** Reads the state of an account's streams and consumers through the JetStream API, for backups and restores. */
public record StreamInspector(ClusterQuery account) {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    /** A list request waits up to 4 s for unreachable servers (2.9.10 to 2.15.1). */
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(10);

    /**
     * A stream as its leader reports it.
     *
     * @param leader empty if the stream has none, and on a standalone server
     * @param currentReplicas the number of current replicas, including the leader; 0 without a leader
     * @param stateAndConfig the JSON of both, for the fingerprint
     */
    public record Info(
            State state, String leader, int replicas, int currentReplicas, int consumers, String stateAndConfig) {
        /** Returns whether the stream has a leader and all its replicas are current. */
        public boolean isFullyReplicated() {
            return currentReplicas >= replicas;
        }
    }

    /**
     * The consumers of a stream, and a fingerprint of the stream.
     *
     * @param unreachable the names of the consumers that do not respond, for example because they have no leader
     * @param fingerprint a hash that stays the same as long as nothing is stored, removed, delivered or acknowledged
     */
    public record Inspection(List<Consumer> consumers, SortedSet<String> unreachable, String fingerprint) {}

    /** A stream and the names of its sources. The origin of a mirror is not among them. */
    public record StreamSources(String stream, List<String> sources) {}

    /** Reads a stream; empty if its leader does not respond. */
    public Optional<Info> info(String stream) throws QueryFault {
        JsonNode answer = account.ask("$JS.API.STREAM.INFO." + stream, "", REQUEST_TIMEOUT)
                .tree();
        JsonNode state = answer.path("state");
        if (!state.isObject()) {
            return Optional.empty();
        }
        JsonNode cluster = answer.path("cluster");
        String leader = cluster.path("leader").asText();
        int current = cluster.isObject() && leader.isEmpty() ? 0 : 1 + countCurrentFollowers(cluster);
        return Optional.of(new Info(
                BackupFile.counts(state),
                leader,
                Math.max(1, answer.path("config").path("num_replicas").asInt(1)),
                current,
                state.path("consumer_count").asInt(),
                state + "\n" + answer.path("config")));
    }

    /** Returns whether the cluster answers that it has no such stream. Any other error, or no answer, proves nothing. */
    public boolean isNotFound(String stream) throws QueryFault {
        JsonNode answer = account.ask("$JS.API.STREAM.INFO." + stream, "", REQUEST_TIMEOUT)
                .tree();
        return JetStreamApiError.from(answer)
                .filter(error -> error.is(ErrorCode.STREAM_NOT_FOUND))
                .isPresent();
    }

    /** Reads a stream and its consumers; empty if its leader does not respond, or the consumers cannot be listed. */
    public Optional<Inspection> inspect(String stream) throws QueryFault {
        Optional<Info> info = info(stream);
        if (info.isEmpty()) {
            return Optional.empty();
        }
        var consumers = new ArrayList<Consumer>();
        SortedSet<String> unreachable;
        try {
            unreachable = listConsumers(stream, consumers);
        } catch (ListingException e) {
            return Optional.empty();
        }
        MessageDigest digest = Sha256.newDigest();
        digest.update(info.get().stateAndConfig().getBytes(StandardCharsets.UTF_8));
        for (Consumer consumer : consumers) {
            String line = consumer.name() + "\n" + consumer.delivered() + "\n" + consumer.ackFloor() + "\n"
                    + consumer.config() + "\n";
            digest.update(line.getBytes(StandardCharsets.UTF_8));
        }
        unreachable.forEach(name -> digest.update((name + "\n").getBytes(StandardCharsets.UTF_8)));
        return Optional.of(new Inspection(consumers, unreachable, Sha256.prefixedHex(digest)));
    }

    /** Adds the consumers that respond to a list, sorted by name, and returns the names of the others. */
    private SortedSet<String> listConsumers(String stream, List<Consumer> consumers)
            throws QueryFault, ListingException {
        SortedSet<String> unreachable =
                JetStreamList.read(account, "CONSUMER.LIST." + stream, "consumers", LIST_TIMEOUT, info -> {
                    Position delivered = position(info.path("delivered"));
                    Position floor = position(info.path("ack_floor"));
                    consumers.add(new Consumer(
                            info.path("name").asText(),
                            delivered,
                            floor,
                            info.path("config").toString()));
                });
        consumers.sort(Comparator.comparing(Consumer::name));
        return unreachable;
    }

    private static Position position(JsonNode node) {
        return new Position(
                node.path("consumer_seq").asLong(), node.path("stream_seq").asLong());
    }

    /** Lists the consumers of a stream, including those without a leader; empty if the request fails. */
    public Optional<Set<String>> consumerNames(String stream) throws QueryFault {
        try {
            return Optional.of(
                    JetStreamList.readNames(account, "CONSUMER.NAMES." + stream, "consumers", REQUEST_TIMEOUT));
        } catch (ListingException e) {
            return Optional.empty();
        }
    }

    /** Lists the account's streams, including those without a leader. */
    public SortedSet<String> streamNames() throws QueryFault {
        try {
            return JetStreamList.readNames(account, "STREAM.NAMES", "streams", REQUEST_TIMEOUT);
        } catch (ListingException e) {
            throw QueryFault.lost("Cannot list the streams of the account: " + e.getMessage() + ".");
        }
    }

    /** Lists the streams with a subject that overlaps this one, including those without a leader. */
    public List<String> findStreamsWith(String subject) throws QueryFault {
        String filter = JsonText.toLine(JsonNodeFactory.instance.objectNode().put("subject", subject));
        JsonNode answer =
                account.ask("$JS.API.STREAM.NAMES", filter, REQUEST_TIMEOUT).tree();
        if (!answer.has("total") || answer.has("error")) {
            throw QueryFault.lost(Messages.format("Cannot list the streams with the subject `%s`.", subject));
        }
        var streams = new ArrayList<String>();
        for (String stream : JsonText.texts(answer.path("streams"))) {
            if (mayHaveSubjects(stream)) {
                streams.add(stream);
            }
        }
        return streams;
    }

    /** The meta leader takes the name of a stream without subjects, such as a mirror, for its subject. */
    private boolean mayHaveSubjects(String stream) throws QueryFault {
        JsonNode config = account.ask("$JS.API.STREAM.INFO." + stream, "", REQUEST_TIMEOUT)
                .tree()
                .path("config");
        return !config.isObject() || !config.path("subjects").isEmpty();
    }

    /** Lists the sources of each stream that has a leader. The result may be incomplete. */
    public List<StreamSources> listStreamSources() throws QueryFault {
        var all = new ArrayList<StreamSources>();
        try {
            JetStreamList.read(account, "STREAM.LIST", "streams", LIST_TIMEOUT, info -> {
                JsonNode config = info.path("config");
                all.add(new StreamSources(config.path("name").asText(), BackupFile.sources(config)));
            });
        } catch (ListingException e) {
            // The list only feeds a warning, so a part of it is good enough.
        }
        return all;
    }

    private static int countCurrentFollowers(JsonNode cluster) {
        return (int) cluster.path("replicas")
                .valueStream()
                .filter(replica -> replica.path("current").asBoolean()
                        && !replica.path("offline").asBoolean())
                .count();
    }
}
