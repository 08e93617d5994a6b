package io.stretchc.recovery.plan.failover;

import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.builder.PlanFindings;
import io.stretchc.recovery.plan.builder.ServerSteps;
import io.stretchc.recovery.plan.context.InactiveStreams;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.limits.RestartRoom;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Restarts the servers whose streams would reject writes after a failover. Without {@link
 * ServerFact#LAST_REPLICA_TAKES_OVER}, a stream that has no leader stays inactive when it is scaled to one replica. A
 * restart that would delete messages or fill the server's storage is left to the operator.
 */
final class LastReplicaRestarts {
    private final PlanningContext context;
    private final SortedMap<ServerName, SortedSet<StreamId>> streamsByServer = new TreeMap<>();

    LastReplicaRestarts(PlanningContext context) {
        this.context = context;
    }

    /** Adds a stream that the plan scales to its last replica. */
    void addScaledToOne(StreamAssessment stream) {
        if (stream.hasOnlyMinorityLeft() && !ServerFact.LAST_REPLICA_TAKES_OVER.isTrueFor(context.version())) {
            add(stream.holders().get(0), stream.id());
        }
    }

    private void add(ServerName server, StreamId stream) {
        streamsByServer.computeIfAbsent(server, name -> new TreeSet<>()).add(stream);
    }

    /**
     * Adds the streams that are inactive already, and leaves out the servers that must not restart.
     *
     * @param scaledUp the streams that the plan gives more replicas, which activates them too
     */
    void decide(Set<StreamId> scaledUp, PlanFindings findings) {
        for (ServerState server : context.reachableServers().values()) {
            ServerHealth.inactiveStreamsOf(server).stream()
                    .map(stream -> new StreamId(stream.account(), stream.stream()))
                    .filter(stream -> !scaledUp.contains(stream) && hasOneReplica(stream))
                    .forEach(stream -> add(server.name(), stream));
        }
        for (ServerName server : List.copyOf(streamsByServer.keySet())) {
            describeObstacle(server).ifPresent(obstacle -> {
                String reason = Messages.format("""
                        On this version, the last replica accepts writes only when `%s` restarts, or when the stream gets
                        more replicas. This plan does not restart that server, because %s.""", server, obstacle);
                Objects.requireNonNull(streamsByServer.remove(server))
                        .forEach(stream ->
                                findings.leaveToOwner(stream, OwnerTask.State.UNAVAILABLE, reason, List.of()));
            });
        }
    }

    /** Others need a restart of all their servers, which is left to the next plan. */
    private boolean hasOneReplica(StreamId stream) {
        return stream.in(context.snapshot())
                .filter(state -> state.members().size() == 1)
                .isPresent();
    }

    private Optional<String> describeObstacle(ServerName server) {
        List<StreamId> inMemory = InactiveStreams.findDataOnlyInMemory(context, server);
        if (!inMemory.isEmpty()) {
            return Optional.of(Messages.format("that would delete the messages or consumer positions of %s", inMemory));
        }
        if (!RestartRoom.loadsAllAfterRestart(context, server)) {
            return Optional.of("it would then not load the streams and consumers that exceed a limit");
        }
        return RestartRoom.remainsAfterRestart(context, server)
                ? Optional.empty()
                : Optional.of("its storage could then be full: set its `max_file_store` first");
    }

    boolean isEmpty() {
        return streamsByServer.isEmpty();
    }

    void addSteps(ServerSteps steps) {
        streamsByServer.forEach((server, streams) -> steps.restartDespitePause(
                        server, Lists.without(context.survivors(), List.of(server)))
                .addWithReason(Messages.format("""
                        On nats-server %s, the last replica of %s accepts writes only after a restart. Raft groups that need
                        this server for their quorum pause meanwhile.""", context.version(), streams)));
    }
}
