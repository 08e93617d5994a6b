package io.stretchc.cluster.observe.monitoring;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the meta leader lists, for the accounts that could be queried.
 *
 * @param streams stream names by account
 * @param consumers consumer names by account and stream; at least those without a reachable replica
 * @param offlineReasons why servers do not serve a stream that they have, by account and stream
 */
public record StreamListing(
        SortedMap<String, SortedSet<String>> streams,
        SortedMap<String, SortedMap<String, SortedSet<String>>> consumers,
        SortedMap<String, SortedMap<String, String>> offlineReasons) {
    public static final StreamListing EMPTY = new StreamListing(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    /** Returns whether a listed stream has no replica in the given reading. */
    public boolean hasStreamsMissingFrom(StreamCollector replicas) {
        return streams.entrySet().stream()
                .anyMatch(e -> !replicas.streamNames(e.getKey()).containsAll(e.getValue()));
    }

    /** Returns this listing without the streams of the given reading. */
    public StreamListing without(StreamCollector others) {
        var remaining = new TreeMap<String, SortedSet<String>>();
        streams.forEach((account, names) -> {
            var own = new TreeSet<>(names);
            own.removeAll(others.streamNames(account));
            remaining.put(account, own);
        });
        return new StreamListing(remaining, consumers, offlineReasons);
    }

    /** Returns the state of a listed stream for which no server reports a replica. */
    StreamState.Live stateWithoutReplicas(String account, String stream) {
        String reason = offlineReasons.getOrDefault(account, new TreeMap<>()).get(stream);
        return new StreamState.Live(/* listed= */ true, null, List.of(), reason, List.of());
    }

    /** Returns the listed consumers of a stream that are not among the observed ones. */
    List<ConsumerState> unobservedConsumers(String account, String stream, Map<String, ?> observed) {
        return consumers.getOrDefault(account, new TreeMap<>()).getOrDefault(stream, new TreeSet<>()).stream()
                .filter(name -> !observed.containsKey(name))
                .map(ConsumerState::listedOnly)
                .toList();
    }

    /** Returns whether the meta leader lists a stream; null if its account could not be queried. */
    public @Nullable Boolean isListed(String account, String stream) {
        SortedSet<String> names = streams.get(account);
        return names == null ? null : names.contains(stream);
    }
}
