package io.stretchc.cluster.snapshot;

import io.stretchc.cluster.snapshot.ServerHealth.Failure;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the replicas that are assigned to a running server, but that it has failed to load, usually because of its
 * version or of a limit. They look lost, but their data is in the store, and returns with a restart that accepts them.
 *
 * <p>Newer servers report the error in their health check. For older ones, the evidence is a replica that has not
 * appeared since its server started, or a health check that names a stream that no server runs. Where there is neither,
 * only a suspicion remains.
 */
public final class UnloadedReplicas {
    /** A leader hears from a running replica every second, and a server starts its Raft groups within a few. */
    private static final Duration LONG_SILENCE = Duration.ofSeconds(10);

    /**
     * One replica that is not loaded.
     *
     * @param consumer empty for the replica of the stream itself
     * @param error the server's own description; empty if it gives none
     */
    public record Unloaded(String account, String stream, String consumer, ServerName server, String error) {}

    private record Key(String account, String stream) {}

    private final ClusterSnapshot snapshot;
    private final Map<Key, List<Unloaded>> byStream = new LinkedHashMap<>();

    public UnloadedReplicas(ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
        for (ServerState server : snapshot.servers()) {
            server.healthErrors().stream()
                    .filter(error ->
                            isOfActiveAccount(error) && (error.unloaded() || namesStreamWithoutReplica(server, error)))
                    .forEach(error -> add(new Unloaded(
                            error.account(),
                            error.stream(),
                            error.consumer(),
                            server.name(),
                            error.unloaded() ? error.text() : "")));
        }
        snapshot.streams().stream().filter(snapshot::isInActiveAccount).forEach(this::addSilentReplicas);
    }

    private void add(Unloaded replica) {
        List<Unloaded> known =
                byStream.computeIfAbsent(new Key(replica.account, replica.stream), key -> new ArrayList<>());
        if (known.stream()
                .noneMatch(other -> other.server.equals(replica.server) && other.consumer.equals(replica.consumer))) {
            known.add(replica);
        }
    }

    /** A server checks only the streams that are assigned to it. */
    private boolean namesStreamWithoutReplica(ServerState server, Failure error) {
        return !reportsLoadErrors(server)
                && !error.stopped()
                && error.consumer().isEmpty()
                && snapshot.stream(error.account(), error.stream())
                        .filter(stream -> stream.members().isEmpty())
                        .isPresent();
    }

    /** The streams of an expired or deleted account fail to load too, and need another remedy. */
    private boolean isOfActiveAccount(Failure error) {
        return snapshot.accounts().stream()
                .noneMatch(account -> account.id().equals(error.account()) && !account.isActive());
    }

    private void addSilentReplicas(StreamState stream) {
        for (Member member : stream.members()) {
            ServerState server = member.name() == null
                    ? null
                    : snapshot.server(member.name()).orElse(null);
            if (server == null || reportsLoadErrors(server) || server.jetstream() != ServerState.JetStream.ENABLED) {
                continue;
            }
            if (stream.replicaOn(server.name()).isEmpty()) {
                if ((stream.live().leader() == null || isSilent(member))
                        && hasCaughtUpSince(server, stream.live().latestCreation())) {
                    add(new Unloaded(stream.account(), stream.name(), "", server.name(), ""));
                }
            } else if (member.keepsUp()) {
                stream.consumers().stream()
                        .filter(consumer -> consumer.durable() && isMissingOn(server, consumer))
                        .forEach(consumer ->
                                add(new Unloaded(stream.account(), stream.name(), consumer.name(), server.name(), "")));
            }
        }
    }

    private boolean isMissingOn(ServerState server, ConsumerState consumer) {
        return consumer.live() != null
                && consumer.members().stream().anyMatch(member -> member.is(server.name()) && isSilent(member))
                && hasCaughtUpSince(server, consumer.created());
    }

    private static boolean isSilent(Member member) {
        return !member.keepsUp() && member.live().sinceLastContact().compareTo(LONG_SILENCE) >= 0;
    }

    /** Returns whether a server has started after that time, and has had time to act on all its assignments. */
    private boolean hasCaughtUpSince(ServerState server, @Nullable Instant time) {
        String started = server.live().started();
        return time != null
                && started != null
                && OffsetDateTime.parse(started).toInstant().isAfter(time)
                && server.uptime()
                        .filter(uptime -> uptime.compareTo(LONG_SILENCE) >= 0)
                        .isPresent()
                && snapshot.meta().live().leader() != null
                && snapshot.meta().members().stream().anyMatch(member -> member.is(server.name()) && member.keepsUp());
    }

    private static boolean reportsLoadErrors(ServerState server) {
        ServerHealth health = server.live().health();
        return ServerFact.LOAD_ERRORS_REPORTED.isTrueFor(server.version()) && (health == null || health.answered());
    }

    /** Returns whether a server is too old to report what it has not loaded, so that only the meta leader lists it. */
    public static boolean needsListings(ClusterSnapshot snapshot) {
        return snapshot.voters().stream()
                .anyMatch(server -> !ServerFact.LOAD_ERRORS_REPORTED.isTrueFor(server.version()));
    }

    public List<Unloaded> all() {
        return byStream.values().stream().flatMap(List::stream).toList();
    }

    /** Returns those of a stream and of its consumers. */
    public List<Unloaded> of(StreamState stream) {
        return byStream.getOrDefault(new Key(stream.account(), stream.name()), List.of());
    }

    public boolean includes(String account, String stream) {
        return byStream.containsKey(new Key(account, stream));
    }

    /** Returns whether an error of a server's health check is about a replica that it has not loaded. */
    public boolean explains(ServerName server, Failure error) {
        return byStream.getOrDefault(new Key(error.account(), error.stream()), List.of()).stream()
                .anyMatch(replica -> replica.server.equals(server) && replica.consumer.equals(error.consumer()));
    }

    public SortedSet<ServerName> servers() {
        return all().stream().map(Unloaded::server).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the servers that have not loaded their replica of a consumer; with an empty name, of the stream itself. */
    public List<ServerName> serversOf(StreamState stream, String consumer) {
        return of(stream).stream()
                .filter(replica -> replica.consumer.equals(consumer))
                .map(Unloaded::server)
                .toList();
    }

    /** Returns the servers that have not loaded their replica of the stream itself. */
    public List<ServerName> serversOf(StreamState stream) {
        return serversOf(stream, "");
    }

    /** Returns whether no server runs the stream, but one has its data. */
    public boolean isOffline(StreamState stream) {
        return stream.members().isEmpty()
                && (stream.live().offlineReason() != null || !serversOf(stream).isEmpty());
    }

    /** Returns whether no server runs a stream, and one that cannot tell may have failed to load it. */
    public boolean isSuspected(StreamState stream) {
        return stream.members().isEmpty()
                && !isOffline(stream)
                && snapshot.isInActiveAccount(stream)
                && snapshot.voters().size() >= snapshot.meta().size()
                && !snapshot.voters().stream().allMatch(UnloadedReplicas::wouldNameUnloadedStreams);
    }

    private static boolean wouldNameUnloadedStreams(ServerState server) {
        ServerHealth health = server.live().health();
        if (health == null) {
            return ServerFact.HEALTH_CHECK_CHANGES_NOTHING.isTrueFor(server.version());
        }
        return ServerFact.HEALTH_CHECK_STARTS_NO_STREAM.isTrueFor(server.version())
                && health.answered()
                && health.errors().stream().noneMatch(Failure::isAboutServer);
    }

    /**
     * Returns whether no server runs a consumer, and one of its stream may have failed to load it without saying so. One
     * that has just started may not have reported the error yet.
     */
    public boolean isSuspected(StreamState stream, ConsumerState consumer) {
        return consumer.isListedOnly()
                && serversOf(stream, consumer.name()).isEmpty()
                && stream.members().stream()
                        .allMatch(member -> serversRunning(member).findAny().isPresent())
                && stream.members().stream()
                        .flatMap(this::serversRunning)
                        .anyMatch(server -> !reportsLoadErrors(server) || server.hasJustStarted());
    }

    private Stream<ServerState> serversRunning(Member member) {
        return Stream.ofNullable(member.name()).flatMap(name -> snapshot.server(name).stream());
    }

    /** Returns the servers that may have something to load at their next start. */
    public SortedSet<ServerName> serversIncludingSuspects() {
        SortedSet<ServerName> servers = servers();
        for (StreamState stream : snapshot.streams()) {
            if (isSuspected(stream)) {
                snapshot.voters().forEach(server -> servers.add(server.name()));
            } else if (stream.consumers().stream().anyMatch(consumer -> isSuspected(stream, consumer))) {
                stream.members().stream().flatMap(this::serversRunning).forEach(server -> servers.add(server.name()));
            }
        }
        return servers;
    }
}
