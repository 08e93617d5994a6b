package io.stretchc.cluster.observe.probe;

import io.stretchc.cluster.observe.monitoring.StreamCollector;
import io.stretchc.cluster.observe.monitoring.StreamListing;
import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the streams of a super-cluster that compete with those of the observed cluster for names and subjects. */
final class ConnectedStreamReader {

    private record Key(String account, String name) {}

    private final AccountLister lister;
    private final StreamListing listed;
    private final List<StreamState> streamsWithReplicas;
    private final Set<Key> ownStreams;
    private final Map<Key, ConnectedStream> found = new HashMap<>();

    /**
     * Creates the reader of one observation.
     *
     * @param listed what the meta leader lists for all clusters
     * @param streams the streams of the observed cluster
     */
    ConnectedStreamReader(AccountLister lister, StreamListing listed, List<StreamState> streams) {
        this.lister = lister;
        this.listed = listed;
        streamsWithReplicas = streams.stream()
                .filter(stream -> !stream.live().replicas().isEmpty())
                .toList();
        ownStreams = streamsWithReplicas.stream()
                .map(stream -> new Key(stream.account(), stream.name()))
                .collect(Collectors.toSet());
    }

    /** Adds the streams that servers of connected clusters report, except remnants that the meta leader does not list. */
    void addReported(StreamCollector replicas, List<ServerState> servers) {
        var clusters = new HashMap<ServerName, String>();
        servers.forEach(server -> clusters.put(server.name(), server.cluster()));
        for (StreamState stream : replicas.toStates(StreamListing.EMPTY)) {
            var key = new Key(stream.account(), stream.name());
            if (ownStreams.contains(key) || Boolean.FALSE.equals(listed.isListed(key.account(), key.name()))) {
                continue;
            }
            List<ServerName> holders = stream.live().replicas().stream()
                    .map(StreamState.Replica::server)
                    .sorted()
                    .toList();
            List<String> peers = Stream.concat(
                            stream.members().stream().map(Member::peer),
                            holders.stream().map(ServerName::peerId))
                    .toList();
            found.put(
                    key,
                    new ConnectedStream(key.account(), key.name(), clusters.get(holders.get(0)), peers, List.of()));
        }
    }

    /** Asks which streams overlap those of the declared subjects that no stream of this cluster has yet. */
    void addOverlaps(String account, List<String> declaredSubjects, Collection<Gap> gaps) {
        Set<String> names = listed.streams().getOrDefault(account, new TreeSet<>());
        if (names.stream().allMatch(name -> ownStreams.contains(new Key(account, name)))) {
            return;
        }
        var wanted = new TreeSet<>(declaredSubjects);
        streamsWithReplicas.stream()
                .filter(stream -> stream.account().equals(account))
                .forEach(stream -> stream.config().subjects().forEach(wanted::remove));
        var overlaps = new HashMap<Key, List<String>>();
        lister.findStreamsBySubject(account, wanted, gaps)
                .forEach((subject, streams) -> streams.stream()
                        .filter(names::contains)
                        .map(name -> new Key(account, name))
                        .filter(key -> !ownStreams.contains(key))
                        .forEach(key -> overlaps.computeIfAbsent(key, absent -> new ArrayList<>())
                                .add(subject)));
        overlaps.forEach((key, subjects) -> found.put(
                key,
                found.getOrDefault(key, ConnectedStream.withoutReplica(account, key.name()))
                        .withOverlappingSubjects(subjects)));
    }

    List<ConnectedStream> streams() {
        return List.copyOf(found.values());
    }
}
