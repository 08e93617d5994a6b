package io.stretchc.cluster.observe;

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
 * @param all stream names by account
 * @param consumers consumer names by account and stream; only for streams with an unreachable member
 * @param refused why servers do not serve a stream that they have, by account and stream
 */
record Listed(
        SortedMap<String, SortedSet<String>> all,
        SortedMap<String, SortedMap<String, SortedSet<String>>> consumers,
        SortedMap<String, SortedMap<String, String>> refused) {
    static final Listed NOTHING = new Listed(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    /** Returns whether a listed stream has no replica in the given reading. */
    boolean beyond(StreamBook book) {
        return all.entrySet().stream().anyMatch(e -> !book.streams(e.getKey()).containsAll(e.getValue()));
    }

    /** Returns this listing without the streams of the given reading. */
    Listed without(StreamBook others) {
        var left = new TreeMap<String, SortedSet<String>>();
        all.forEach((account, names) -> {
            var own = new TreeSet<>(names);
            own.removeAll(others.streams(account));
            left.put(account, own);
        });
        return new Listed(left, consumers, refused);
    }

    /** Returns the state of a listed stream for which no server reports a replica. */
    StreamState.Now unseen(String account, String stream) {
        String reason = refused.getOrDefault(account, new TreeMap<>()).get(stream);
        return new StreamState.Now(/* listed= */ true, null, List.of(), reason, List.of());
    }

    /** Returns the listed consumers of a stream that are not among the observed ones. */
    List<ConsumerState> unseen(String account, String stream, Map<String, ?> seen) {
        return consumers.getOrDefault(account, new TreeMap<>()).getOrDefault(stream, new TreeSet<>()).stream()
                .filter(name -> !seen.containsKey(name))
                .map(ConsumerState::unseen)
                .toList();
    }

    /** Returns whether the meta leader lists a stream; null if its account could not be queried. */
    @Nullable
    Boolean lists(String account, String stream) {
        SortedSet<String> names = all.get(account);
        return names == null ? null : names.contains(stream);
    }
}
