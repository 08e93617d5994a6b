package io.stretchc.recovery.run;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * Decides whether an operation has reached its goal. It reads the simulated servers themselves, and uses neither the
 * health checks nor the end states with which the planner and {@code apply} judge that.
 *
 * @param operation the operation, with the cluster as it was at the start
 */
record GoalOracle(PlannedScenario operation, SimulatedServers servers, SimulatedApplications applications) {
    /** Returns a sentence for each part of the goal that is not reached. */
    List<String> findUnmet(Plan lastPlan) {
        var unmet = new ArrayList<String>();
        if (world().meta().leader() == null) {
            unmet.add("the meta group has no leader");
        }
        for (StreamGroup stream : world().streams().values()) {
            if (!isLost(stream.id())
                    && !staysWithoutQuorum(stream.id())
                    && !lastPlan.streamsLeftToOwners().containsKey(stream.id())) {
                checkStream(stream, unmet);
                checkConsumers(stream, unmet);
            }
        }
        checkOperation(operation.plan().scenario(), unmet);
        return unmet;
    }

    /** Returns whether the stream had lost all replicas before the operation, which does not bring it back. */
    boolean isLost(StreamId id) {
        boolean comesBack = operation.plan().scenario() instanceof Scenario.Return
                || operation.plan().steps().stream()
                        .anyMatch(step -> step.action().is(Trait.CREATES_STREAM) && id.equals(step.action().stream()));
        return hadNoSurvivor(id) && !comesBack;
    }

    boolean hadNoSurvivor(StreamId id) {
        StreamGroup before = operation.start().streams().get(id);
        return before != null
                && Collections.disjoint(
                        before.peers().keySet(), operation.start().reachableServers());
    }

    /** A temporary failover restores only the quorum of the meta group. */
    private boolean staysWithoutQuorum(StreamId id) {
        StreamGroup before = operation.start().streams().get(id);
        return operation.plan().scenario() instanceof Scenario.Bridge
                && before != null
                && !before.canElectLeader(operation.start().reachableServers());
    }

    private World world() {
        return servers.world();
    }

    private void checkStream(StreamGroup stream, List<String> unmet) {
        ServerName leader = stream.leader();
        if (leader == null) {
            unmet.add(stream.id() + " has no leader");
        } else if (SimulatedServers.highestSequence(stream, Set.of(leader)) < servers.acknowledged(stream.id())) {
            unmet.add("the leader of " + stream.id() + " lacks acknowledged messages");
        }
        if (stream.peers().size() != stream.replicas() || stream.change() != StreamGroup.PeerChange.NONE) {
            unmet.add(stream.id() + " has the peers " + stream.peers().keySet() + " for " + stream.replicas()
                    + " replicas, and its change is " + stream.change());
        }
    }

    private void checkConsumers(StreamGroup stream, List<String> unmet) {
        boolean wasReplaced = servers.effects.stream()
                .anyMatch(effect -> effect instanceof Effect.StreamDeleted deletion
                        && deletion.stream().equals(stream.id()));
        if (wasReplaced) {
            return;
        }
        applications.durablesOf(stream.id()).forEach((name, wanted) -> {
            boolean works = servers.consumers
                    .find(stream.id(), name)
                    .filter(consumer -> consumer.replicas() == wanted.replicas())
                    .filter(consumer -> consumer.leader() != null || waitsForEarlierLoss(consumer))
                    .isPresent();
            if (!works) {
                unmet.add("the consumer " + name + " of " + stream.id() + " is "
                        + servers.consumers
                                .find(stream.id(), name)
                                .map(Object::toString)
                                .orElse("gone"));
            }
        });
    }

    /** An operation that keeps an unreachable server in the cluster also keeps the consumers that only it has. */
    boolean waitsForEarlierLoss(SimulatedConsumers.Group consumer) {
        ServerName holder = consumer.peers().get(0);
        return consumer.replicas() == 1
                && !servers.survivors().contains(holder)
                && world().meta().peers().contains(holder);
    }

    private void checkOperation(Scenario scenario, List<String> unmet) {
        if (scenario instanceof Scenario.Bridge
                || (scenario instanceof Scenario.Fallback fallback && !fallback.undo())) {
            return; // The unreachable servers stay members.
        }
        checkAllMembersRun(unmet);
        if (scenario instanceof Scenario.Recover) {
            checkNoReplicaOn(node -> node.role() == Role.ARBITER, unmet);
        } else if (scenario instanceof Scenario.Evacuate drain) {
            checkCanStop(drain.servers(), unmet);
        } else if (scenario instanceof Scenario.Upgrade upgrade) {
            world().reachableServers().stream()
                    .filter(server -> !servers.node(server).version().equals(upgrade.to()))
                    .forEach(server ->
                            unmet.add(server + " runs " + servers.node(server).version()));
        } else if (scenario instanceof Scenario.Rebalance) {
            checkSpreadOverSites(unmet);
        } else {
            checkAsDeclared(unmet);
        }
    }

    private void checkAllMembersRun(List<String> unmet) {
        world().meta().peers().stream()
                .filter(peer -> !world().reachableServers().contains(peer))
                .forEach(peer -> unmet.add(peer + " is a member of the meta group, but does not run"));
    }

    private void checkNoReplicaOn(Predicate<Node> isExcluded, List<String> unmet) {
        for (StreamGroup stream : world().streams().values()) {
            if (!isLost(stream.id()) && operation.plan().hasCredentialsFor(stream.id())) {
                stream.peers().keySet().stream()
                        .filter(peer -> !servers.runs(peer) || isExcluded.test(servers.node(peer)))
                        .forEach(peer -> unmet.add(stream.id() + " has a replica on " + peer));
            }
        }
    }

    private void checkCanStop(List<ServerName> drained, List<String> unmet) {
        SortedSet<ServerName> others = world().reachableServers();
        others.removeAll(drained);
        if (!world().canElectMetaLeader(others)) {
            unmet.add("the meta group needs the drained servers");
        }
        world().streams().values().stream()
                .filter(stream -> !stream.canElectLeader(others))
                .forEach(stream -> unmet.add(stream.id() + " needs the drained servers"));
    }

    /** A rebalancing is about the streams that its plan saw. */
    private void checkSpreadOverSites(List<String> unmet) {
        for (StreamId id : operation.start().streams().keySet()) {
            servers.stream(id)
                    .filter(stream -> stream.replicas() > 1 && !applications.hasDeleted(id))
                    .filter(stream -> stream.peers().keySet().stream()
                                    .map(peer -> servers.node(peer).site())
                                    .distinct()
                                    .count()
                            == 1)
                    .ifPresent(stream -> unmet.add(id + " has all replicas in one site"));
        }
    }

    /** Each site has as many members as the topology declares, and each declared stream is where it is declared. */
    private void checkAsDeclared(List<String> unmet) {
        checkNoReplicaOn(node -> node.role().votesOnly(), unmet);
        List<String> declaredSites = operation.topology().backbone().servers().stream()
                .map(server -> String.valueOf(server.declaredSite()))
                .sorted()
                .toList();
        List<String> memberSites = world().meta().peers().stream()
                .filter(servers::runs)
                .map(peer -> String.valueOf(servers.node(peer).site()))
                .sorted()
                .toList();
        if (!memberSites.equals(declaredSites)) {
            unmet.add("the members " + world().meta().peers() + " are in the sites " + memberSites);
        }
        Topology topology = operation.topology().source();
        for (StreamSpec spec : topology.streams()) {
            List<String> tags = topology.placementTags(spec);
            boolean isPlaced = servers.stream(StreamId.of(spec))
                    .filter(stream -> stream.replicas() == spec.replicas()
                            && stream.tags().equals(tags))
                    .isPresent();
            if (!isPlaced) {
                unmet.add(StreamId.of(spec) + " lacks its " + spec.replicas() + " replicas on " + tags);
            }
        }
    }
}
