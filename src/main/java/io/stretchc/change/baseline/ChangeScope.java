package io.stretchc.change.baseline;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The servers and streams to which {@code --target} limits a change. Without targets, it is the whole cluster. */
public final class ChangeScope {
    private final SortedSet<ServerName> servers = new TreeSet<>();
    private final List<StreamId> streams = new ArrayList<>();
    private final List<Refusal> unknownTargets = new ArrayList<>();

    /**
     * Resolves targets against the topology and the running cluster.
     *
     * @param targets names of servers and sites, and streams as {@code ACCOUNT/STREAM}
     */
    public ChangeScope(List<String> targets, ClusterSnapshot snapshot, ResolvedTopology topology) {
        targets.forEach(target -> add(target, snapshot, topology));
    }

    private ChangeScope() {}

    /** Returns the scope with these servers; the whole cluster without any. */
    static ChangeScope of(List<ServerName> servers) {
        var scope = new ChangeScope();
        scope.servers.addAll(servers);
        return scope;
    }

    /** Returns the scope with these streams; the whole cluster without any. */
    static ChangeScope ofStreams(List<StreamId> streams) {
        var scope = new ChangeScope();
        scope.streams.addAll(streams);
        return scope;
    }

    private void add(String target, ClusterSnapshot snapshot, ResolvedTopology topology) {
        var named = new ArrayList<>(topology.backbone().resolveServerOrSite(target));
        snapshot.servers().stream()
                .map(ServerState::name)
                .filter(name -> name.text().equals(target))
                .forEach(named::add);
        int slash = target.indexOf('/');
        if (!named.isEmpty()) {
            servers.addAll(named);
        } else if (slash > 0 && slash < target.length() - 1) {
            addStream(new StreamId(target.substring(0, slash), target.substring(slash + 1)), snapshot, topology);
        } else {
            unknownTargets.add(Refusal.of(Refusal.Reason.UNKNOWN_SERVER, """
                Unknown target `%s`. Neither the topology nor the cluster has such a server or site.

                Pass a server, a site, or a stream as ACCOUNT/STREAM.""", target));
        }
    }

    private void addStream(StreamId stream, ClusterSnapshot snapshot, ResolvedTopology topology) {
        boolean isDeclared = topology.source().streamEntries().stream()
                .anyMatch(spec -> StreamId.of(spec).equals(stream));
        if (isDeclared || stream.in(snapshot).isPresent()) {
            streams.add(stream);
        } else {
            unknownTargets.add(Refusal.of(Refusal.Reason.UNKNOWN_STREAM, """
                Unknown stream `%s`. It is in neither the topology nor the cluster.

                Check the spelling of the account and the stream.""", stream));
        }
    }

    /** Returns the refusal for the first target that names nothing; a scope with one must not be planned. */
    public Optional<Refusal> findUnknownTarget() {
        return unknownTargets.stream().findFirst();
    }

    boolean includes(ServerName server) {
        return isWholeCluster() || servers.contains(server);
    }

    boolean isWholeCluster() {
        return servers.isEmpty() && streams.isEmpty();
    }

    List<ServerName> filter(List<ServerName> names) {
        return names.stream().filter(this::includes).toList();
    }

    List<ServerName> targetedServers() {
        return List.copyOf(servers);
    }

    List<StreamId> targetedStreams() {
        return List.copyOf(streams);
    }
}
