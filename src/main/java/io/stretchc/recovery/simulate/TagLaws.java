package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks the laws about tags, and about streams that get other servers while no site is lost. */
final class TagLaws extends Laws {
    TagLaws(Trace trace) {
        super(trace);
    }

    @Override
    void check() {
        for (step = 0; step < trace.done(); step++) {
            ServerName retagged = action().retags();
            if (retagged != null) {
                retagged(retagged);
            }
            unique();
            if (trace.target().calm()) {
                writable();
            }
        }
        if (trace.target().calm() && trace.failed() == null) {
            trace.start().streams().values().forEach(this::copies);
        }
    }

    /** A change of the topology may give a server another unique tag, and move its streams later. */
    private void retagged(ServerName server) {
        boolean change = trace.target().retagged().contains(server);
        World then = change ? trace.end() : after();
        Node before = before().nodes().get(server);
        Node after = then.nodes().get(server);
        if (before == null || after == null) {
            return;
        }
        if (!change && !unique(before).equals(unique(after))) {
            broken(SafetyRule.TAGS, server, server + " would have another unique tag than it had");
        }
        for (StreamGroup s : (change ? then : before()).streams().values()) {
            if (s.copies().containsKey(server)
                    && before.tags().containsAll(s.tags())
                    && !after.tags().containsAll(s.tags())) {
                broken(SafetyRule.TAGS, s.id(), s.id() + " would stay on " + server + ", without its tags");
            }
        }
    }

    private Optional<String> unique(Node node) {
        String prefix = trace.start().uniquePrefix();
        return prefix.isEmpty()
                ? Optional.empty()
                : node.tags().stream().filter(t -> t.startsWith(prefix)).findFirst();
    }

    private void unique() {
        World world = after();
        for (StreamGroup s : world.streams().values()) {
            StreamGroup start = trace.start().streams().get(s.id());
            if (shared(world, s) > (start == null ? 0 : shared(trace.start(), start))) {
                broken(
                        SafetyRule.UNIQUE,
                        s.id(),
                        s.id() + " would have two replicas with the same unique tag: "
                                + s.copies().keySet());
            }
        }
    }

    /** The number of members that have the unique tag of another member. */
    private int shared(World world, StreamGroup stream) {
        List<String> values =
                nodes(world, stream).flatMap(n -> unique(n).stream()).toList();
        return values.size() - new TreeSet<>(values).size();
    }

    private void writable() {
        SortedSet<ServerName> then = trace.start().here();
        World world = after();
        for (StreamGroup start : trace.start().streams().values()) {
            StreamGroup now = world.streams().get(start.id());
            boolean could = start.elects(then);
            if (could && (now == null || !now.elects(world.here()))) {
                broken(
                        SafetyRule.WORSE,
                        start.id(),
                        start.id() + " accepted writes at the beginning, but does not after " + action().phrase());
            }
        }
    }

    /** A stream keeps its copies, unless the target has fewer, and its sites, unless the loss report says otherwise. */
    private void copies(StreamGroup start) {
        World end = trace.end();
        StreamGroup now = end.streams().get(start.id());
        ExpectedEndState.Stream goal = trace.target().streams().get(start.id());
        // a stream with more members than replicas has too many, and gives the rest up when it moves
        int wanted = goal == null ? start.replicas() : Math.min(start.replicas(), goal.replicas());
        long had = Math.min(wanted, start.held(trace.start().here()).size());
        if (now == null || now.held(end.here()).size() < had) {
            broken(SafetyRule.WORSE, start.id(), start.id() + " has fewer copies than it had");
        } else if (sites(end, now) < sites(trace.start(), start)
                && !trace.losses().containsKey(start.id())) {
            broken(
                    SafetyRule.WORSE,
                    start.id(),
                    start.id() + " is in fewer sites than it was, but the loss report does not say so");
        }
    }

    private static long sites(World world, StreamGroup stream) {
        return nodes(world, stream)
                .map(Node::site)
                .filter(Objects::nonNull)
                .distinct()
                .count();
    }

    private static Stream<Node> nodes(World world, StreamGroup stream) {
        return stream.copies().keySet().stream()
                .flatMap(n -> Stream.ofNullable(world.nodes().get(n)));
    }
}
