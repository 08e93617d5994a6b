package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.MetaCondition.QuorumWithout;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the servers that must become members again under their own names, and chooses the follower whose restart
 * makes that possible. A requested server is in one of four states:
 *
 * <ul>
 *   <li>{@link #removedServers}: the meta group must admit its name again.
 *   <li>{@link #replacedByStandIn}: it is a member, and a stand-in runs under its name.
 *   <li>{@link #stoppedMembers}: it is a member, and nothing runs under its name.
 *   <li>{@link #healthyMembers}: it is a reachable member, so nothing happens to it.
 * </ul>
 */
public final class Readmission {
    private final PlanningContext context;
    private final List<ServerName> requestedServers;
    private final boolean keepsStores;
    private final Goal goal;
    private final NavigableSet<ServerName> removedServers = new TreeSet<>();
    private final ReturningServers returningServers;
    private final @Nullable ServerName followerToRestart;

    private enum Goal {
        REJOIN,
        REBUILD
    }

    private Readmission(
            PlanningContext context, Scenario.Readmit request, Goal goal, List<ServerName> arbitersToRemove) {
        this.goal = goal;
        this.context = context;
        requestedServers = request.servers().stream().distinct().sorted().toList();
        keepsStores = request.keepStores();
        List<ServerName> standIns = context.runningStandIns().stream()
                .filter(requestedServers::contains)
                .toList();
        requestedServers.stream()
                .filter(server -> !standIns.contains(server) && isRemoved(server))
                .forEach(removedServers::add);
        List<ServerModel> models = requestedServers.stream()
                .flatMap(server -> context.model(server).stream())
                .toList();
        // The stand-ins are stopped but not removed, and their tags do not count, so they are listed as former names.
        returningServers = new ReturningServers(models, List.of(), standIns, new TreeSet<>(), arbitersToRemove);
        followerToRestart = chooseFollower();
    }

    /** Readmits single servers. Arbiters stay, unless this ends a failover and no drain needs them. */
    public static Readmission ofServers(PlanningContext context, Scenario.Readmit request) {
        boolean endsFailover = !context.absentServers().isEmpty()
                && request.servers().containsAll(context.filterUnreachable(context.declaredVoters()))
                && context.snapshot().drainedServers(context.cluster()).isEmpty();
        return new Readmission(
                context, request, Goal.REJOIN, endsFailover ? context.arbitersToRemoveAfterRejoin() : List.of());
    }

    /** Readmits the site with empty stores, and removes the arbiters that voted in its place. */
    public static Readmission ofSite(PlanningContext context) {
        var request = new Scenario.Readmit(context.declaredVotersInSite(), /* keepStores= */ false);
        return new Readmission(
                context,
                request,
                Goal.REBUILD,
                context.offlineClusters().isEmpty() ? context.temporaryVoters() : List.of());
    }

    /** A server that is removed while it runs disables its JetStream. */
    private boolean isRemoved(ServerName server) {
        return !context.metaMembers().contains(server) || (context.isRunning(server) && isJetStreamDisabled(server));
    }

    private boolean isJetStreamDisabled(ServerName server) {
        return context.snapshot().server(server).orElseThrow().jetstream() == ServerState.JetStream.DISABLED;
    }

    public List<ServerName> requestedServers() {
        return requestedServers;
    }

    /** Returns whether removed servers start with their old stores instead of empty ones. */
    public boolean keepsStores() {
        return keepsStores;
    }

    public ReturningServers returningServers() {
        return returningServers;
    }

    /** Returns the requested servers that are not members, or whose JetStream is disabled. */
    public SortedSet<ServerName> removedServers() {
        return Collections.unmodifiableSortedSet(removedServers);
    }

    public boolean needsAdmission() {
        return !removedServers.isEmpty();
    }

    public List<ServerModel> replacedByStandIn() {
        return returningServers.servers().stream()
                .filter(model -> returningServers.formerNames().contains(model.name()))
                .toList();
    }

    public List<ServerModel> stoppedMembers() {
        return returningServers.servers().stream()
                .filter(model -> !removedServers.contains(model.name()) && !context.isRunning(model.name()))
                .toList();
    }

    public List<ServerName> healthyMembers() {
        return requestedServers.stream()
                .filter(server -> !removedServers.contains(server)
                        && !returningServers.formerNames().contains(server)
                        && context.isReachable(server))
                .toList();
    }

    /** Returns the requested servers that do not run, and must not run before the plan starts them. */
    public List<ServerName> stoppedServers() {
        List<ServerName> stoppedMembers = ServerModel.names(stoppedMembers());
        return requestedServers.stream()
                .filter(server -> !context.isRunning(server)
                        && (removedServers.contains(server) || stoppedMembers.contains(server)))
                .toList();
    }

    /**
     * Returns whether members start empty: a running stand-in shows that the cluster failed over without their data.
     */
    public boolean membersStartEmpty() {
        return !returningServers.formerNames().isEmpty() || rebuildsMembers();
    }

    /**
     * Returns whether the servers are members that have lost their stores. Each stream must have a quorum without them,
     * or no replica left: empty peers could otherwise outvote the one with the messages.
     */
    public boolean rebuildsMembers() {
        return goal == Goal.REBUILD
                && !needsAdmission()
                && returningServers.formerNames().isEmpty()
                && !stoppedMembers().isEmpty()
                && context.hasMetaLeader()
                && context.streams().stream().noneMatch(StreamAssessment::hasOnlyMinorityLeft);
    }

    /** Returns the removed servers that run and must be stopped, so that they can be started with the right store. */
    public List<ServerName> serversToStop() {
        return removedServers.stream()
                .filter(server -> context.isRunning(server) && !isAwaitingAdmission(server))
                .toList();
    }

    /** Returns whether a removed server already runs with the store that it keeps, so that it needs no restart. */
    public boolean isAwaitingAdmission(ServerName server) {
        return keepsStores && context.isReachable(server);
    }

    /** Returns whether this version forgets a removed name after five minutes, even without a restart. */
    public boolean removedNamesExpire() {
        return ServerFact.REMOVED_NAMES_EXPIRE.isTrueFor(context.version());
    }

    /** Returns the follower to restart and make leader; null if restarting any follower would cost a quorum. */
    public @Nullable ServerName followerToRestart() {
        return followerToRestart;
    }

    /** Returns the streams with one or two peers that are unavailable while a server restarts. */
    public List<StreamId> streamsInterruptedBy(ServerName server) {
        return context.streamIds(stream ->
                stream.state().hasMember(server) && stream.state().members().size() <= 2);
    }

    /** Chooses the follower whose restart loses the fewest messages, then interrupts the fewest streams. */
    private @Nullable ServerName chooseFollower() {
        // Stopped members count, because the plan starts them before the restart.
        int votes = context.countVotes(context.reachableMembers())
                + stoppedMembers().size();
        if (!Quorum.isReached(votes - 1, context.snapshot().meta().size())) {
            return null;
        }
        Comparator<ServerName> leastDisruptiveFirst = Comparator.comparing(this::countMessagesOnlyInMemory)
                .thenComparing(server -> streamsInterruptedBy(server).size())
                .thenComparing(
                        server -> context.streams(stream -> stream.state().hasMember(server))
                                .count())
                .thenComparing(Comparator.naturalOrder());
        return context.reachableMembers().stream()
                .filter(server -> !server.equals(context.metaLeader()) && !removedServers.contains(server))
                .filter(server -> !context.runningStandIns().contains(server) && canRestartSafely(server))
                .min(leastDisruptiveFirst)
                .orElse(null);
    }

    private long countMessagesOnlyInMemory(ServerName server) {
        return context.snapshot().streams().stream()
                .flatMap(stream -> stream.findSoleMemoryReplica().stream())
                .filter(replica -> replica.server().equals(server))
                .mapToLong(StreamState.Replica::messages)
                .sum();
    }

    /** Returns whether every stream that has a leader and a replica on the server keeps its majority without it. */
    private boolean canRestartSafely(ServerName server) {
        return context.snapshot().streams().stream()
                .filter(stream -> stream.hasMember(server) && stream.live().leader() != null)
                .allMatch(stream -> new QuorumWithout(server).hasEnoughCurrentReplicas(context.snapshot(), stream));
    }
}
