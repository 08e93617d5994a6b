package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StoreChange;
import io.stretchc.recovery.plan.builder.ConsumerGrowth;
import io.stretchc.recovery.plan.builder.PlanBuilder;
import io.stretchc.recovery.plan.builder.PlanFindings;
import io.stretchc.recovery.plan.builder.StepDraft;
import io.stretchc.recovery.plan.builder.StreamMoves;
import io.stretchc.recovery.plan.context.AccountLimits;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives servers another encryption key or {@code store_dir}. nats-server cannot convert a store: with {@code prev_key}, it opens neither its Raft logs
 * nor its consumers (source code of 2.11.17 to 2.15.4). Each server therefore restarts empty, and copies its replicas again.
 *
 * <ol>
 *   <li>Give the streams and durable consumers of these servers three replicas, outside a placement that has too few servers.
 *   <li>Wait for a Raft snapshot of the meta group. An empty server would otherwise replay the creation of a stream of which it
 *       was the only peer, and lead it.
 *   <li>Restart each server empty, and wait for its replicas.
 *   <li>Restore the replicas and the placements.
 * </ol>
 */
final class StoreRefills {
    private final PlanningContext context;
    private final PlacementSearch placements;
    private final PlanBuilder steps;
    private final StreamMoves moves;
    private final StoreChange change;

    private final List<ServerName> restarted;

    /** The servers that still have their previous stores. */
    private final List<ServerName> servers;

    StoreRefills(
            PlanningContext context,
            Scenario.Converge scenario,
            PlacementSearch placements,
            PlanBuilder steps,
            StreamMoves moves) {
        this.context = context;
        this.placements = placements;
        this.steps = steps;
        this.moves = moves;
        change = Optional.ofNullable(scenario.storeChange()).orElseGet(() -> new StoreChange(List.of(), List.of()));
        restarted = scenario.restart();
        servers = change.servers().stream().filter(scenario.restart()::contains).toList();
    }

    List<ServerName> servers() {
        return servers;
    }

    /** Returns the number of replicas that a stream had before an earlier plan for this change gave it more. */
    Optional<Integer> findReplicasToRestore(StreamAssessment stream) {
        return change.findReplicas(stream.id(), null)
                .filter(original ->
                        original < stream.replicas() || !Tag.areEquivalent(stream.tags(), placements.homeTags(stream)));
    }

    /** Reports each stream that the restarts could lose. */
    void check(AccountLimits limits, PlanFindings findings) {
        if (servers.isEmpty()) {
            return;
        }
        int votes = context.countVotes(context.reachableMembers());
        if (!Quorum.isReached(votes - 1, context.snapshot().meta().size())) {
            findings.refuse(Reason.TOO_FEW_SERVERS, """
                    The encryption key and `store_dir` cannot be changed now. Each server restarts empty, and the meta group
                    needs its quorum meanwhile.
                    Keep their previous values in the topology while servers are down.""");
        }
        for (StreamAssessment stream : context.streams()) {
            findObstacle(stream, limits)
                    .ifPresent(obstacle -> findings.addRefusal(
                            Refusal.ofLiteral(Reason.LAST_REPLICA_AT_RISK, """
                            Stream `%s` could lose data. For another encryption key or `store_dir`, each server restarts empty, so the
                            stream and its consumers need three replicas meanwhile.

                            %s""", stream.id(), obstacle)));
        }
    }

    private Optional<String> findObstacle(StreamAssessment stream, AccountLimits limits) {
        if (stream.hasNoSurvivor() || (isAffected(stream) && stream.peers().size() < stream.replicas())) {
            return Optional.of("It lacks replicas now. `stretchc status TOPOLOGY` says how to repair it.");
        }
        if (!needsMoreReplicas(stream)) {
            return Optional.empty();
        }
        if (!context.hasCredentialsFor(stream.id())) {
            return Optional.of("Scaling needs the credentials of its account. Pass them with `--account-context`.");
        }
        if (stream.replicas() >= StoreChange.REPLICAS) {
            return Optional.empty();
        }
        if (!canHoldAll(stream, PlacementSearch.ANY_SERVER)) {
            return Optional.of("Too few servers of its cluster can take them. Add servers to the topology.");
        }
        return limits.reserveScaling(stream.state(), StoreChange.REPLICAS)
                .map(excess -> "Its account does not allow that: " + excess + ". Raise its limits.");
    }

    private boolean isAffected(StreamAssessment stream) {
        return stream.peers().stream().anyMatch(servers::contains);
    }

    private boolean needsMoreReplicas(StreamAssessment stream) {
        return isAffected(stream)
                && (stream.replicas() < StoreChange.REPLICAS
                        || !findScaledConsumers(stream).isEmpty());
    }

    private static List<ConsumerState> findScaledConsumers(StreamAssessment stream) {
        return stream.state().consumers().stream()
                .filter(StoreChange::hasTooFewReplicas)
                .toList();
    }

    private boolean canHoldAll(StreamAssessment stream, List<String> tags) {
        return placements.forStream(stream).canHold(tags, StoreChange.REPLICAS);
    }

    /** Returns the servers that should restart before streams are scaled, because they take no replica until then. */
    List<ServerName> findDrained() {
        return servers.stream()
                .filter(server -> context.tagsOf(server).contains(Tag.NO_STREAMS)
                        && context.streams(this::needsMoreReplicas)
                                .noneMatch(stream -> stream.peers().contains(server)))
                .toList();
    }

    /**
     * Adds the steps of the class comment, if any server loses its store. They then have all restarts of the change.
     *
     * @param first the servers that restart before streams are scaled
     * @param addRestarts adds the restarts of some servers, with {@link #addRestart} for those that lose their stores
     */
    void addSteps(List<ServerName> first, Consumer<List<ServerName>> addRestarts, PlanFindings findings) {
        if (servers.isEmpty()) {
            return;
        }
        List<StreamAssessment> scaled = context.streams(this::needsMoreReplicas).toList();
        restartAfterSnapshot(first, addRestarts);
        scaled.forEach(this::addReplicas);
        restartAfterSnapshot(Lists.without(restarted, first), addRestarts);
        scaled.forEach(this::removeReplicas);
        findings.warn(new ServerWarning.StoresRefilled(servers));
        List<StreamId> unplaced = scaled.stream()
                .filter(this::leavesPlacement)
                .map(StreamAssessment::id)
                .toList();
        if (!unplaced.isEmpty()) {
            findings.warn(new ServerWarning.PlacementSuspended(unplaced));
        }
    }

    private boolean leavesPlacement(StreamAssessment stream) {
        return stream.replicas() < StoreChange.REPLICAS && !canHoldAll(stream, stream.tags());
    }

    private void addReplicas(StreamAssessment stream) {
        for (ConsumerState consumer : findScaledConsumers(stream)) {
            scale(
                    stream,
                    consumer,
                    consumer.replicas(),
                    ConsumerEdit.AS_MANY_AS_STREAM,
                    "The consumer follows its stream while servers restart empty.");
        }
        if (leavesPlacement(stream)) {
            moves.move(stream, PlacementSearch.ANY_SERVER, "The placement has too few servers for three replicas.");
        }
        if (stream.replicas() < StoreChange.REPLICAS) {
            moves.scale(
                    stream,
                    StoreChange.REPLICAS,
                    "The stream needs a quorum of replicas while a server restarts empty.");
        } else {
            steps.streams()
                    .awaitReplication(stream)
                    .addWithReason("The new replicas of the consumers must be current.");
        }
    }

    /** The stream is scaled before its consumers, whose remaining replicas would otherwise be on servers that it leaves. */
    private void removeReplicas(StreamAssessment stream) {
        if (stream.replicas() < StoreChange.REPLICAS) {
            steps.streams()
                    .moveLeader(stream.id(), stream.peers())
                    .addWithReason("Scaling down keeps the leader's replica.");
            moves.scale(stream, stream.replicas(), "Restores the original number of replicas.");
        }
        if (leavesPlacement(stream)) {
            moves.move(stream, stream.tags(), "Restores the placement.");
        }
        findScaledConsumers(stream).forEach(consumer -> restore(stream, consumer, consumer.replicas()));
    }

    /** Scales the undeclared consumers back that an earlier plan for this change has scaled. Call it after streams have moved. */
    void restoreConsumers() {
        for (StreamAssessment stream : context.streams()) {
            stream.state().consumers().stream()
                    .filter(consumer -> consumer.replicas() == ConsumerEdit.AS_MANY_AS_STREAM
                            && context.declarationOf(stream)
                                    .flatMap(spec -> spec.consumer(consumer.name()))
                                    .isEmpty())
                    .forEach(consumer -> change.findReplicas(stream.id(), consumer.name())
                            .ifPresent(original -> restore(stream, consumer, original)));
        }
    }

    private void restore(StreamAssessment stream, ConsumerState consumer, int replicas) {
        scale(
                stream,
                consumer,
                ConsumerEdit.AS_MANY_AS_STREAM,
                replicas,
                "Restores the consumer's own number of replicas.");
    }

    private void scale(StreamAssessment stream, ConsumerState consumer, int before, int after, String reason) {
        new ConsumerGrowth(context, stream, steps.projected().replicas(stream))
                .scaleInStages(steps, consumer.name(), ConsumerEdit.scaling(before, after), reason);
    }

    private void restartAfterSnapshot(List<ServerName> selected, Consumer<List<ServerName>> addRestarts) {
        if (selected.isEmpty()) {
            return;
        }
        steps.cluster()
                .awaitMetaSnapshot(new ArrayList<>(context.reachableMembers()))
                .addWithReason("An empty server must not replay the earlier assignments of streams.");
        addRestarts.accept(selected);
    }

    void addRestart(ServerName server, StepDraft restart) {
        restart.irreversible()
                .addWithReason(
                        "nats-server neither converts a store to another encryption key nor moves it, so the server copies its replicas again.");
        context.streams(stream ->
                        stream.peers().contains(server) || steps.projected().hasPeerChanges(stream))
                .forEach(stream -> steps.streams()
                        .awaitReplication(stream)
                        .addWithReason("The server must have copied the stream before the next one stops."));
    }
}
