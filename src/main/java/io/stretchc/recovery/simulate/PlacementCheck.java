package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks the safety rules about tags, and that no stream gets worse while no site is lost. */
final class PlacementCheck extends SafetyCheck {
    PlacementCheck(SimulationTrace trace) {
        super(trace);
    }

    @Override
    void check() {
        List<StreamGroup> streamsToKeep = trace.streamsToKeep();
        for (step = 0; step < trace.completedSteps(); step++) {
            ServerName retagged = action().retaggedServer();
            if (retagged != null) {
                checkRetagging(retagged);
            }
            checkUniqueTags();
            if (trace.expected().forbidsDegradation()) {
                checkStreamsStayWritable(streamsToKeep);
            }
        }
        if (trace.expected().forbidsDegradation() && trace.failure() == null) {
            streamsToKeep.forEach(this::checkRedundancyIsKept);
        }
    }

    /**
     * A change of the topology may give a server another unique tag and move its streams later, so it is judged by the
     * end state.
     */
    private void checkRetagging(ServerName server) {
        boolean isTopologyChange = trace.expected().retagged().contains(server);
        World judged = isTopologyChange ? trace.end() : after();
        Node before = before().nodes().get(server);
        Node after = judged.nodes().get(server);
        if (before == null || after == null) {
            return;
        }
        if (!isTopologyChange && !uniqueTagOf(before).equals(uniqueTagOf(after))) {
            reportOnce(ViolationCause.UNIQUE_TAG_CHANGED, server.text(), server + " would get a different unique tag");
        }
        for (StreamGroup stream :
                (isTopologyChange ? judged : before()).streams().values()) {
            if (stream.peers().containsKey(server)
                    && before.tags().containsAll(stream.tags())
                    && !after.tags().containsAll(stream.tags())) {
                reportOnce(
                        ViolationCause.REPLICA_ON_UNMATCHED_SERVER,
                        stream.id(),
                        stream.id() + " would stay on " + server + ", which no longer matches its placement");
            }
        }
    }

    private Optional<String> uniqueTagOf(Node node) {
        String prefix = trace.start().uniquePrefix();
        return prefix.isEmpty()
                ? Optional.empty()
                : node.tags().stream().filter(t -> t.startsWith(prefix)).findFirst();
    }

    private void checkUniqueTags() {
        World world = after();
        for (StreamGroup s : world.streams().values()) {
            StreamGroup start = trace.start().streams().get(s.id());
            if (countDuplicateUniqueTags(world, s)
                    > (start == null ? 0 : countDuplicateUniqueTags(trace.start(), start))) {
                reportOnce(
                        ViolationCause.DUPLICATE_UNIQUE_TAG,
                        s.id(),
                        s.id() + " would have two replicas with the same unique tag: "
                                + s.peers().keySet());
            }
        }
    }

    /** Returns the number of peers whose unique tag another peer has too. */
    private int countDuplicateUniqueTags(World world, StreamGroup stream) {
        List<String> values =
                peerNodes(world, stream).flatMap(n -> uniqueTagOf(n).stream()).toList();
        return values.size() - new TreeSet<>(values).size();
    }

    private void checkStreamsStayWritable(List<StreamGroup> streams) {
        SortedSet<ServerName> reachableAtStart = trace.start().reachableServers();
        World world = after();
        for (StreamGroup start : streams) {
            StreamGroup current = world.streams().get(start.id());
            boolean wasWritable = start.canElectLeader(reachableAtStart);
            if (wasWritable && (current == null || !current.canElectLeader(world.reachableServers()))) {
                reportOnce(
                        ViolationCause.WRITES_INTERRUPTED,
                        start.id(),
                        start.id() + " stops accepting writes after " + action().describe());
            }
        }
    }

    /**
     * A stream keeps its replicas unless fewer are declared, and its number of sites unless the loss report names it.
     */
    private void checkRedundancyIsKept(StreamGroup start) {
        World end = trace.end();
        StreamGroup current = end.streams().get(start.id());
        ExpectedEndState.StreamGoal goal = trace.expected().streams().get(start.id());
        // A stream in the middle of a move has surplus peers, which it may give up.
        int wanted = goal == null ? start.replicas() : Math.min(start.replicas(), goal.replicas());
        long requiredReplicas = Math.min(
                wanted, start.replicasWithData(trace.start().reachableServers()).size());
        if (current == null || current.replicasWithData(end.reachableServers()).size() < requiredReplicas) {
            reportOnce(ViolationCause.FEWER_REPLICAS, start.id(), start.id() + " ends with fewer replicas");
        } else if (countSites(end, current) < countSites(trace.start(), afterMove(start))
                && !trace.losses().containsKey(start.id())) {
            reportOnce(
                    ViolationCause.FEWER_SITES,
                    start.id(),
                    start.id() + " ends in fewer sites, but the loss report does not say so");
        }
    }

    /** A stream that is moving when the plan begins leaves its former sites whatever the plan does. */
    private StreamGroup afterMove(StreamGroup stream) {
        if (stream.peers().size() <= stream.replicas()) {
            return stream;
        }
        var staying = new TreeMap<>(stream.peers());
        staying.keySet()
                .retainAll(trace.start().choosePeers(stream, staying.keySet(), stream.tags(), stream.replicas()));
        return stream.withPeers(staying, stream.leader(), stream.change());
    }

    private static long countSites(World world, StreamGroup stream) {
        return peerNodes(world, stream)
                .map(Node::site)
                .filter(Objects::nonNull)
                .distinct()
                .count();
    }

    private static Stream<Node> peerNodes(World world, StreamGroup stream) {
        return stream.peers().keySet().stream()
                .flatMap(n -> Stream.ofNullable(world.nodes().get(n)));
    }
}
