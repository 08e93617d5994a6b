package io.stretchc.recovery.run;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.simulate.Meta;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats a simulated cluster with one line for each server, the meta group and each stream. */
final class WorldText {
    private WorldText() {}

    /** Describes the cluster; a star marks a stream's leader. */
    static String of(World world) {
        var lines = new ArrayList<String>();
        for (Node n : world.nodes().values()) {
            lines.add(String.format(
                            Locale.ROOT,
                            "%-7s %-4s %s",
                            n.name(),
                            n.state() == Node.State.DISABLED
                                    ? "off"
                                    : n.state().name().toLowerCase(Locale.ROOT),
                            String.join(" ", n.tags()))
                    .stripTrailing());
        }
        Meta meta = world.meta();
        lines.add("meta    " + (meta.leader() == null ? "no leader" : "led by " + meta.leader()) + ", counts "
                + meta.size()
                + (meta.loweredQuorums().isEmpty()
                        ? ""
                        : ", quorum lowered to "
                                + meta.loweredQuorums().values().iterator().next())
                + ": " + meta.peers().stream().map(ServerName::text).collect(Collectors.joining(" ")));
        world.streams().values().forEach(s -> lines.add(describeStream(s)));
        return String.join("\n", lines) + "\n";
    }

    private static String describeStream(StreamGroup s) {
        String replicas = s.peers().entrySet().stream()
                .map(e -> e.getKey() + (e.getKey().equals(s.leader()) ? "*" : "") + "=" + lastSequence(e.getValue()))
                .collect(Collectors.joining(" "));
        return String.format(
                        Locale.ROOT,
                        "%-7s R%d %s: %s",
                        s.id().name(),
                        s.replicas(),
                        s.tags().isEmpty() ? "anywhere" : String.join(" ", s.tags()),
                        replicas)
                .stripTrailing();
    }

    private static String lastSequence(StreamGroup.Replica replica) {
        if (replica.equals(StreamGroup.Replica.UNKNOWN)) {
            return "?";
        }
        return replica.lastSequence() < 0 ? "empty" : Long.toString(replica.lastSequence());
    }

    /** Describes what changed, with one indented line for each server, group or stream. */
    static String describeChanges(World before, World after) {
        List<String> old = of(before).lines().toList();
        List<String> fresh = of(after).lines().toList();
        var changes = new ArrayList<>(fresh);
        changes.removeAll(old);
        List<String> names = fresh.stream().map(WorldText::name).toList();
        old.stream().map(WorldText::name).filter(n -> !names.contains(n)).forEach(n -> changes.add(n + " is gone"));
        return changes.stream().map(l -> "    " + l).collect(Collectors.joining("\n"));
    }

    private static String name(String line) {
        return line.substring(0, line.indexOf(' '));
    }
}
