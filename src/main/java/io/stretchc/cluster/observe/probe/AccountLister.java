package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamList;
import io.stretchc.cluster.observe.JetStreamList.ListingException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.monitoring.StreamCollector;
import io.stretchc.cluster.observe.monitoring.StreamListing;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks the meta leader, over account connections, which streams and consumers exist. Only the meta leader knows those
 * that have no replica on a reachable server.
 */
final class AccountLister {
    private static final Duration CONSUMER_CREATION_TIME = Duration.ofSeconds(10);

    /** High enough to ask about thousands of streams within seconds, however far away the meta leader is. */
    private static final int PARALLEL_REQUESTS = 32;

    /** The timeout of listings without a meta leader; long enough for one that is just being elected. */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);

    private final SortedMap<String, ClusterQuery> accounts;
    private final InstantSource clock;
    private final boolean lacksQuorum;
    private final Duration requestTimeout;
    private final Duration batchTimeout;
    private final Duration confirmationTimeout;

    /** How long a stream without a replica is waited for. During an outage it is probably lost, and time matters. */
    private final Duration creationTimeout;

    /**
     * Prepares the requests. Without a meta leader there are no replies, and waiting for them would prolong the outage.
     * So the wait is short, and nothing is requested while too few servers respond to elect a leader.
     */
    AccountLister(
            SortedMap<String, ClusterQuery> accounts,
            Timeouts timeouts,
            MetaGroup meta,
            int respondingServers,
            InstantSource clock) {
        boolean hasMetaLeader = !meta.live().claims().isEmpty();
        this.lacksQuorum = !hasMetaLeader && !Quorum.isReached(respondingServers, meta.size());
        this.accounts = accounts;
        this.clock = clock;
        this.requestTimeout = hasMetaLeader ? timeouts.request() : Timeouts.min(timeouts.request(), SHORT_TIMEOUT);
        this.batchTimeout = timeouts.perServer();
        this.confirmationTimeout = timeouts.shortRequest();
        this.creationTimeout = respondingServers < meta.size() ? timeouts.shortRequest() : timeouts.request();
    }

    /** Reads the replicas of all servers again. */
    interface ReplicaSource {
        StreamCollector read() throws QueryFault;
    }

    /** Replicas and listings that were read close enough in time to be compared. */
    record Result(StreamCollector replicas, StreamListing listed) {}

    /**
     * Lists the streams of all accounts. Streams can be created and deleted meanwhile, so if the listings and the
     * replicas disagree, both are read once more, after the streams without a replica have settled.
     *
     * @param respondingPeers the peer ids of the servers that responded; null to skip the requests for single streams
     */
    Result read(
            StreamCollector firstReading,
            @Nullable Set<String> respondingPeers,
            Collection<Gap> gaps,
            ReplicaSource source)
            throws QueryFault {
        StreamCollector replicas = firstReading;
        var listingGaps = new ArrayList<Gap>();
        var offlineReasons = new TreeMap<String, SortedMap<String, String>>();
        SortedMap<String, SortedSet<String>> streams = listStreams(replicas, listingGaps);
        if (streams.entrySet().stream().anyMatch(e -> !e.getValue().equals(firstReading.streamNames(e.getKey())))) {
            SortedMap<String, SortedSet<String>> earlierStreams = streams;
            if (respondingPeers == null) {
                replicas = source.read();
            } else {
                earlierStreams.forEach(
                        (account, names) -> offlineReasons.put(account, awaitSettled(account, names, firstReading)));
                replicas = source.read();
                awaitDeletions(firstReading, replicas);
            }
            listingGaps.clear();
            streams = listStreams(replicas, listingGaps);
            reconcile(earlierStreams, streams, replicas);
        }
        gaps.addAll(listingGaps);
        for (String account : replicas.accounts()) {
            if (!accounts.containsKey(account)) {
                gaps.add(Gap.ofMissingCredentials(
                        account, "so streams and consumers without a reachable replica cannot be detected"));
            }
        }
        var consumers = new TreeMap<String, SortedMap<String, SortedSet<String>>>();
        if (respondingPeers != null) {
            for (String account : streams.keySet()) {
                SortedSet<String> degraded = replicas.streamsWithOtherMembers(account, respondingPeers);
                consumers.put(
                        account,
                        degraded.isEmpty()
                                ? findLostConsumers(account, replicas, gaps)
                                : listConsumers(account, degraded, gaps));
            }
        }
        return new Result(replicas, new StreamListing(streams, consumers, offlineReasons));
    }

    /**
     * Corrects the later listing for streams that were created or deleted while the replicas were read. A stream that
     * is only on the later one need not have had a replica yet; one that is only on the earlier one was deleted since.
     */
    private static void reconcile(
            SortedMap<String, SortedSet<String>> earlier,
            SortedMap<String, SortedSet<String>> later,
            StreamCollector replicas) {
        later.forEach((account, names) -> {
            Set<String> withReplica = replicas.streamNames(account);
            Set<String> listedEarlier = earlier.getOrDefault(account, names);
            names.removeIf(name -> !withReplica.contains(name) && !listedEarlier.contains(name));
            names.addAll(listedEarlier.stream().filter(withReplica::contains).toList());
        });
    }

    /** Returns the streams that overlap each subject. The meta leader also knows those without a reachable replica. */
    SortedMap<String, List<String>> findStreamsBySubject(
            String account, Collection<String> subjects, Collection<Gap> gaps) {
        SortedMap<String, List<String>> streams = requestForEach(account, subjects, (query, subject) -> {
            String filter =
                    JsonText.toLine(JsonNodeFactory.instance.objectNode().put("subject", subject));
            return readNames(query.ask("$JS.API.STREAM.NAMES", filter, requestTimeout));
        });
        if (!streams.keySet().containsAll(subjects)) {
            gaps.add(Gap.ofAccount(account, "cannot determine which subjects the streams of connected clusters have"));
        }
        return streams;
    }

    private static List<String> readNames(ClusterQuery.Reply reply) throws QueryFault {
        if (!reply.tree().has("total") || reply.error().isPresent()) {
            throw QueryFault.lost("The meta leader did not list the streams of a subject.");
        }
        return JsonText.texts(reply.tree().path("streams"));
    }

    private interface StreamRequester<T> {
        T request(ClusterQuery account, String stream) throws QueryFault, ListingException;
    }

    /** Sends one request per stream, in parallel. Streams whose request fails or times out are left out. */
    private <T> SortedMap<String, T> requestForEach(
            String account, Collection<String> streams, StreamRequester<T> requester) {
        ClusterQuery query = Objects.requireNonNull(accounts.get(account));
        var results = new ConcurrentSkipListMap<String, T>();
        var tasks = new ArrayList<Callable<Boolean>>();
        for (String stream : streams) {
            tasks.add(() -> results.putIfAbsent(stream, requester.request(query, stream)) == null);
        }
        ExecutorService threads = Threads.pool("lists", PARALLEL_REQUESTS);
        try {
            threads.invokeAll(tasks, batchTimeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            threads.shutdownNow();
        }
        return new TreeMap<>(results);
    }

    /** The peers of a stream can delete their replicas before the meta leader stops listing it. */
    private void awaitDeletions(StreamCollector earlier, StreamCollector later) {
        accounts.keySet().forEach(account -> awaitSettled(account, earlier.streamNames(account), later));
    }

    /**
     * Probes those of the known streams that lack a replica in the reading, and returns why servers refuse to serve them.
     * Each lost stream delays its batch, so each further batch must be earned by one refused stream.
     */
    private SortedMap<String, String> awaitSettled(String account, Set<String> known, StreamCollector reading) {
        Set<String> withReplica = reading.streamNames(account);
        List<String> streams =
                known.stream().filter(name -> !withReplica.contains(name)).toList();
        StreamRequester<Optional<String>> probe =
                (query, stream) -> new ListedStreamProbe(query, creationTimeout).awaitSettled(stream);
        var reasons = new TreeMap<String, String>();
        for (int batch = 0; batch * PARALLEL_REQUESTS < streams.size() && batch <= reasons.size(); batch++) {
            int from = batch * PARALLEL_REQUESTS;
            List<String> names = streams.subList(from, Math.min(streams.size(), from + PARALLEL_REQUESTS));
            requestForEach(account, names, probe)
                    .forEach((stream, reason) -> reason.ifPresent(text -> reasons.put(stream, text)));
        }
        return reasons;
    }

    /**
     * Finds the consumers that no server runs although all members of their streams respond. Normally that takes one
     * request: the streams are listed only if the meta leader counts more consumers than the servers reported.
     */
    private SortedMap<String, SortedSet<String>> findLostConsumers(
            String account, StreamCollector replicas, Collection<Gap> gaps) {
        SortedMap<String, Set<String>> observed = replicas.consumerNames(account);
        long reported = observed.values().stream().mapToLong(Set::size).sum();
        if (observed.isEmpty() || countConsumers(account).stream().anyMatch(count -> count <= reported)) {
            return new TreeMap<>();
        }
        SortedMap<String, SortedSet<String>> listed = listConsumers(account, new TreeSet<>(observed.keySet()), gaps);
        var paths = new ArrayList<String>();
        listed.forEach((stream, names) -> {
            names.removeAll(observed.getOrDefault(stream, Set.of()));
            names.forEach(name -> paths.add(stream + "." + name));
        });
        // Consumers that were created since the servers replied respond; those that were deleted are not listed again.
        SortedMap<String, Boolean> responds = requestForEach(account, paths, this::isResponding);
        if (responds.size() < paths.size()) {
            gaps.add(Gap.ofFailedListing(account, "its consumers without a replica: the requests timed out"));
        }
        listed.forEach((stream, names) -> names.removeIf(name -> responds.getOrDefault(stream + "." + name, true)));
        listed.values().removeIf(Set::isEmpty);
        SortedMap<String, SortedSet<String>> listedAgain = listConsumers(account, new TreeSet<>(listed.keySet()), gaps);
        listed.forEach((stream, names) -> names.retainAll(listedAgain.getOrDefault(stream, new TreeSet<>())));
        return listed;
    }

    /** Returns empty if there is no reply, for example because the user lacks the permission. */
    private OptionalLong countConsumers(String account) {
        try {
            JsonNode count = Objects.requireNonNull(accounts.get(account))
                    .ask("$JS.API.INFO", "", confirmationTimeout)
                    .tree()
                    .path("consumers");
            return count.isNumber() ? OptionalLong.of(count.asLong()) : OptionalLong.empty();
        } catch (QueryFault e) {
            return OptionalLong.empty();
        }
    }

    /** A stream that was deleted since the servers replied has no consumers. */
    private SortedSet<String> readConsumerNames(ClusterQuery account, String stream)
            throws QueryFault, ListingException {
        try {
            return JetStreamList.readNames(account, "CONSUMER.NAMES." + stream, "consumers", requestTimeout);
        } catch (ListingException e) {
            if (e.isStreamNotFound()) {
                return new TreeSet<>();
            }
            throw e;
        }
    }

    private boolean isResponding(ClusterQuery account, String consumerPath) throws QueryFault {
        ClusterQuery.Reply reply = account.ask("$JS.API.CONSUMER.INFO." + consumerPath, "", confirmationTimeout);
        return reply instanceof ClusterQuery.Reply.Answer && reply.error().isEmpty() && !isOnlyAssigned(reply.tree());
    }

    /**
     * A server that does not run its replica of a consumer answers from the assignment, without a Raft group (2.10.27,
     * 2.12.15). That is normal only while it creates the consumer.
     */
    private boolean isOnlyAssigned(JsonNode info) {
        Instant now = ApiValues.parseTime(info.path("ts").asText()).orElseGet(clock::instant); // 2.9 reports no time
        return !info.has("cluster")
                && ApiValues.parseTime(info.path("created").asText())
                        .filter(created -> created.plus(CONSUMER_CREATION_TIME).isBefore(now))
                        .isPresent();
    }

    private SortedMap<String, SortedSet<String>> listConsumers(
            String account, SortedSet<String> streams, Collection<Gap> gaps) {
        SortedMap<String, SortedSet<String>> consumers = requestForEach(account, streams, this::readConsumerNames);
        int failed = streams.size() - consumers.size();
        if (failed > 0) {
            gaps.add(Gap.ofFailedListing(
                    account,
                    "the consumers of " + Messages.formatCount(failed, "stream")
                            + ", so consumers without a reachable replica cannot be detected"));
        }
        return consumers;
    }

    private SortedMap<String, SortedSet<String>> listStreams(StreamCollector replicas, Collection<Gap> gaps) {
        var streams = new TreeMap<String, SortedSet<String>>();
        accounts.forEach((account, query) -> {
            if (lacksQuorum) {
                gaps.add(Gap.ofFailedListing(account, "its streams: the meta group has no quorum"));
                return;
            }
            try {
                SortedSet<String> names = JetStreamList.readNames(query, "STREAM.NAMES", "streams", requestTimeout);
                Optional<String> other = findOtherAccount(account, query, names, replicas);
                if (other.isPresent()) {
                    gaps.add(Gap.ofFailedListing(
                            account,
                            Messages.format("its streams: its user belongs to account `%s` at present", other.get())));
                } else {
                    streams.put(account, names);
                }
            } catch (QueryFault | ListingException e) {
                gaps.add(Gap.ofFailedListing(account, "its streams: " + e.getMessage()));
            }
        });
        return streams;
    }

    /** A user that the topology moves to an account still lists the streams of its former one, which would count as lost. */
    private Optional<String> findOtherAccount(
            String account, ClusterQuery query, SortedSet<String> names, StreamCollector replicas) throws QueryFault {
        List<String> suspects = replicas.accounts().stream()
                .filter(other -> !other.equals(account) && !Collections.disjoint(names, replicas.streamNames(other)))
                .toList();
        if (account.isEmpty() || suspects.isEmpty() || names.equals(replicas.streamNames(account))) {
            return Optional.empty();
        }
        return Optional.of(query.ask("$SYS.REQ.USER.INFO", "", confirmationTimeout)
                        .tree()
                        .at("/data/account")
                        .asText())
                .filter(suspects::contains);
    }
}
