package io.stretchc.recovery.plan.failover;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.builder.PlanFindings;
import io.stretchc.recovery.plan.builder.StreamSteps;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.OwnerEdits;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.steps.UnsafeMove;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Recovers the streams that a failover cannot update, because it lacks the credentials of their accounts or those
 * forbid another number of replicas. Removing a lost server from the meta group needs only the system account, and
 * gives its replicas to other servers of each stream's placement. If there are too few of those, the result differs:
 *
 * <ul>
 *   <li>With stand-ins, no server is removed, and every stream regains all its peers.
 *   <li>From 2.15 on, the stream drops the lost peers and accepts writes with fewer replicas.
 *   <li>Up to 2.14, it drops them only if the meta leader has one of its replicas, and a last peer elects no leader
 *       even then. The plan chooses the meta leader, so that it helps the most streams and knows the state of each.
 * </ul>
 */
final class SystemAccountRecovery {
    private final PlanningContext context;
    private final PlacementSearch placements;
    private final PlanFindings findings;
    private final RecoveryOrder order;

    /** The streams, with a sentence on why the plan cannot update each. */
    private final Map<StreamAssessment, String> obstacles = new LinkedHashMap<>();

    private Optional<ServerName> metaLeader = Optional.empty();
    private boolean restoresWritesByRemovals;
    private final Set<StreamAssessment> awaitedStreams = new HashSet<>();

    SystemAccountRecovery(
            PlanningContext context, PlacementSearch placements, PlanFindings findings, RecoveryOrder order) {
        this.context = context;
        this.placements = placements;
        this.findings = findings;
        this.order = order;
    }

    /** Adds a stream that has a surviving replica. */
    void add(StreamAssessment stream, String obstacle) {
        obstacles.put(stream, obstacle);
    }

    boolean contains(StreamAssessment stream) {
        return obstacles.containsKey(stream);
    }

    /** Chooses the meta leader, and leaves the streams to their owners that do not get all their replicas back. */
    void decide() {
        List<StreamAssessment> incomplete = obstacles.keySet().stream()
                .filter(stream -> !isRefilled(stream))
                .toList();
        if (order == RecoveryOrder.MOVES_FIRST
                && !incomplete.isEmpty()
                && !context.lostMembers().isEmpty()) {
            metaLeader = context.survivors().stream()
                    .max(Comparator.comparing((ServerName server) -> countStreamsThatNeed(server, incomplete))
                            .thenComparing(server -> -countStreamsOn(server, incomplete))
                            .thenComparing(Comparator.<ServerName>reverseOrder()));
        }
        incomplete.forEach(this::leaveToOwner);
        restoresWritesByRemovals =
                obstacles.keySet().stream().anyMatch(stream -> !stream.hasQuorum() && acceptsWrites(stream));
    }

    /** Returns whether a stream rejects writes until the lost servers are removed. */
    boolean restoresWritesByRemovals() {
        return restoresWritesByRemovals;
    }

    private long countStreamsThatNeed(ServerName leader, List<StreamAssessment> incomplete) {
        return countStreamsOn(
                leader,
                incomplete.stream()
                        .filter(stream -> !regainsQuorum(stream) && canElectWithoutLostPeers(stream))
                        .toList());
    }

    /** A stream that has dropped its lost peers takes its owner three commands to move, instead of one. */
    private static long countStreamsOn(ServerName server, List<StreamAssessment> streams) {
        return streams.stream()
                .filter(stream -> stream.holders().contains(server))
                .count();
    }

    /** Returns the server that must be the meta leader while peers are removed; empty if any may be. */
    Optional<ServerName> requiredMetaLeader() {
        return metaLeader;
    }

    /** Returns the commands with which their owners make the streams writable that no step can, by account. */
    SortedMap<String, List<String>> commandsForUnavailableStreams() {
        var commands = new TreeMap<String, List<String>>();
        obstacles.keySet().stream()
                .filter(stream -> !acceptsWrites(stream)
                        && stream.peersThatMayReturn(context).isEmpty())
                .forEach(stream -> commands.merge(
                        context.snapshot().accountName(stream.account()), findCommands(stream), Lists::concat));
        return commands;
    }

    // The state after the removals

    private List<ServerName> lostPeers(StreamAssessment stream) {
        return stream.peers().stream().filter(context.lostMembers()::contains).toList();
    }

    /** From 2.15 on, a plan does not count on new peers for a stream that has other unreachable peers. */
    private int countNewPeers(StreamAssessment stream, int removedPeers) {
        if (order == RecoveryOrder.REMOVALS_FIRST
                && !stream.peersThatMayReturn(context).isEmpty()) {
            return 0;
        }
        List<ServerName> staying = Lists.without(stream.peers(), lostPeers(stream));
        int surplus = Math.max(0, stream.peers().size() - stream.replicas());
        return Math.max(
                0,
                Math.min(
                        removedPeers - surplus,
                        placements
                                .forStream(stream)
                                .candidates(stream.tags(), staying)
                                .size()));
    }

    private int finalReplicas(StreamAssessment stream) {
        if (order == RecoveryOrder.STAND_INS) {
            int peers = context.filterReachable(stream.peers()).size()
                    + lostPeers(stream).size();
            return Math.min(peers, stream.replicas());
        }
        int replicas = context.filterReachable(stream.peers()).size()
                + countNewPeers(stream, lostPeers(stream).size());
        return Math.min(replicas, stream.replicas());
    }

    private boolean isRefilled(StreamAssessment stream) {
        return finalReplicas(stream) == stream.replicas();
    }

    private boolean regainsQuorum(StreamAssessment stream) {
        return Quorum.isReached(finalReplicas(stream), stream.groupSize());
    }

    /** Returns whether every peer of the stream runs afterwards. */
    private boolean dropsLostPeers(StreamAssessment stream) {
        boolean isDropped = ServerFact.REMOVED_SERVER_ALWAYS_DROPPED.isTrueFor(context.version())
                || !ServerFact.FAILED_REMAP_CHANGES_NOTHING.isTrueFor(context.version())
                || metaLeader.filter(stream.holders()::contains).isPresent();
        List<ServerName> unreachable = context.filterUnreachable(stream.peers());
        if (order == RecoveryOrder.STAND_INS) {
            return lostPeers(stream).containsAll(unreachable);
        }
        return (isDropped || unreachable.isEmpty()) && lostPeers(stream).containsAll(unreachable);
    }

    /** The meta leader can also get a replica of the stream with one removal, and so drop the peer of the next. */
    private boolean mayDropLostPeers(StreamAssessment stream) {
        return dropsLostPeers(stream)
                || (lostPeers(stream).size() > 1
                        && metaLeader
                                .filter(
                                        placements.forStream(stream).possibleNewPeers(stream.tags(), stream.holders())
                                                ::contains)
                                .isPresent());
    }

    private boolean acceptsWrites(StreamAssessment stream) {
        return regainsQuorum(stream) || (dropsLostPeers(stream) && canElectWithoutLostPeers(stream));
    }

    private boolean canElectWithoutLostPeers(StreamAssessment stream) {
        return finalReplicas(stream) > 1 || ServerFact.REMOVED_SERVER_ALWAYS_DROPPED.isTrueFor(context.version());
    }

    private void leaveToOwner(StreamAssessment stream) {
        String obstacle = Objects.requireNonNull(obstacles.get(stream));
        if (!stream.peersThatMayReturn(context).isEmpty()) {
            findings.leaveToOwner(
                    stream.id(),
                    stateOf(stream),
                    "Other servers with a replica are unreachable too. Start them.",
                    List.of());
            return;
        }
        String advice = acceptsWrites(stream)
                ? " The commands are optional: they restore fault tolerance before the failback."
                : describeRestartAfterScaling(stream);
        String withheldMove = placements.findFallbackTags(stream).isPresent() && wouldMoveUnsafely(stream)
                ? " It keeps one replica until the failback. " + UnsafeMove.ONLY_BY_APPLY
                : "";
        findings.leaveToOwner(
                stream.id(),
                stateOf(stream),
                "Too few surviving servers match the placement. " + obstacle + advice + withheldMove,
                findCommands(stream));
    }

    private String describeRestartAfterScaling(StreamAssessment stream) {
        boolean needsRestart = finalReplicas(stream) == 1
                && findTagsForOwner(stream).isEmpty()
                && !ServerFact.LAST_REPLICA_TAKES_OVER.isTrueFor(context.version());
        return needsRestart
                ? " On this version, the stream accepts writes only after a restart of its server: after the command, run "
                        + SuggestedCommands.planForSite("--lost", context) + " again."
                : "";
    }

    private OwnerTask.State stateOf(StreamAssessment stream) {
        return acceptsWrites(stream) ? OwnerTask.State.UNDER_REPLICATED : OwnerTask.State.UNAVAILABLE;
    }

    /** Up to 2.14, a stream with fewer peers than replicas refuses to move (400/10124) until it is scaled to them. */
    private boolean scalesDownToMove(StreamAssessment stream) {
        return !ServerFact.MISSING_REPLICAS_REFILLED.isTrueFor(context.version()) && mayDropLostPeers(stream);
    }

    private boolean wouldMoveUnsafely(StreamAssessment stream) {
        int replicas = scalesDownToMove(stream) ? finalReplicas(stream) : stream.replicas();
        return UnsafeMove.isPossible(replicas, context.version());
    }

    /** Returns the placement to which the owner can move the stream. */
    private Optional<List<String>> findTagsForOwner(StreamAssessment stream) {
        return wouldMoveUnsafely(stream) ? Optional.empty() : placements.findFallbackTags(stream);
    }

    private List<String> findCommands(StreamAssessment stream) {
        var owner = new OwnerEdits(context, stream);
        Optional<List<String>> fallbackTags = findTagsForOwner(stream);
        if (fallbackTags.isEmpty()) {
            return acceptsWrites(stream) ? List.of() : owner.scale(finalReplicas(stream));
        }
        String move = owner.move(fallbackTags.get());
        return scalesDownToMove(stream)
                ? Lists.concat(
                        List.of(owner.scaleDown(finalReplicas(stream)), move),
                        owner.scale(finalReplicas(stream), stream.replicas()))
                : List.of(move);
    }

    // Steps

    /**
     * Adds the waits that must follow a removal before the next one. Up to 2.14, the servers that replace lost peers
     * vote while they are still empty, and enough of them can elect a leader that discards the messages.
     *
     * @param removed the servers that are removed so far
     */
    void addWaitsBetweenRemovals(StreamSteps steps, List<ServerName> removed) {
        if (order != RecoveryOrder.MOVES_FIRST) {
            return;
        }
        for (StreamAssessment stream : obstacles.keySet()) {
            int quorum = Quorum.of(stream.replicas());
            List<ServerName> gone =
                    lostPeers(stream).stream().filter(removed::contains).toList();
            int replicas = stream.holders().size() + countNewPeers(stream, gone.size());
            int finalQuorum = mayDropLostPeers(stream) ? Quorum.of(finalReplicas(stream)) : quorum;
            if (countNewPeers(stream, lostPeers(stream).size()) >= finalQuorum && replicas >= quorum) {
                steps.awaitNewPeers(stream, replicas, isRefilled(stream) ? gone : List.of())
                        .addWithReason("The new replica must have the messages before the next lost peer is"
                                + " replaced, or empty replicas could elect a leader.");
                if (awaitedStreams.add(stream)) {
                    listAwaitedConsumers(stream.state());
                }
            }
        }
    }

    private void listAwaitedConsumers(StreamState stream) {
        List<ConsumerState> durable =
                stream.consumers().stream().filter(ConsumerState::durable).toList();
        if (!durable.isEmpty()) {
            findings.addLoss(ConsumerLoss.of(stream, durable, ConsumerLoss.Outcome.MAY_RESET, Messages.format("""
                    Between two removals, `apply` waits up to 30 s for the consumers of a stream that it cannot update. One
                    that has no leader or lags by then can be reset to its deliver policy.""")));
        }
    }

    /** Adds a wait for each stream that is to accept writes. They come last, so that none holds up another stream. */
    void addFinalWaits(StreamSteps steps) {
        String reason = order == RecoveryOrder.STAND_INS
                ? "The stand-ins take the places of the lost replicas, and must have the stream's messages."
                : "Removing the lost servers gives their replicas to the surviving servers of the stream's placement.";
        obstacles.keySet().stream().filter(this::acceptsWrites).forEach(stream -> {
            boolean losesPeers = order != RecoveryOrder.STAND_INS && isRefilled(stream);
            steps.awaitReplicas(stream, finalReplicas(stream), losesPeers ? lostPeers(stream) : List.of())
                    .addWithReason(reason);
        });
    }
}
