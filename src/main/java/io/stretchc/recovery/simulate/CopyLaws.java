package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.steps.Trait.FORCES_WITHOUT_STREAM_QUORUM;
import static io.stretchc.recovery.steps.Trait.MAKES_ANEW;
import static io.stretchc.recovery.steps.Trait.SPARES_OLDER_SERVERS;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.simulate.StreamGroup.Copy;
import io.stretchc.recovery.steps.Action;
import io.stretchc.release.Quorum;
import io.stretchc.release.Upgrades;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Checks the laws about copies of streams: which servers may be removed or stopped, and which messages must never be lost. */
final class CopyLaws extends Laws {
    CopyLaws(Trace trace) {
        super(trace);
    }

    @Override
    void check() {
        for (step = 0; step < trace.done(); step++) {
            step(action(), before());
            world(after());
        }
    }

    private void step(Action action, World world) {
        ServerName leaving = world.named(action.leavesMetaGroup());
        if (leaving != null) {
            world.streams().values().forEach(s -> evicted(s, leaving, world));
            world.streams().values().forEach(s -> holderGone(s, leaving, world, action));
            world.streams().values().forEach(s -> emptied(s, leaving));
        }
        StreamGroup stream = world.stream(action.stream());
        ServerName replaced = world.named(action.leavesStream());
        if (stream != null && replaced != null) {
            evicted(stream, replaced, world);
            holderGone(stream, replaced, world, action);
        }
        ServerName restarted = action.restarts();
        if (restarted != null) {
            restarted(restarted, world);
            if (!action.is(SPARES_OLDER_SERVERS)) {
                beside(restarted);
            }
        }
        ServerName stopped = action.stops();
        if (stopped != null) {
            world.streams().values().forEach(s -> holderGone(s, stopped, world, action));
        }
        if (stream != null
                && action.is(FORCES_WITHOUT_STREAM_QUORUM)
                && !stream.elects(world.here())
                && !trace.givesUp(stream)) {
            broken(
                    SafetyRule.EVICTION,
                    action.phrase() + " gives up copies that are out of reach, but the loss report does not say so");
        }
    }

    /** A stream of one or two replicas is away for some seconds in any case. */
    private void restarted(ServerName server, World world) {
        SortedSet<ServerName> others = new TreeSet<>(world.here());
        others.remove(server);
        boolean alone = world.meta().size() == 1; // nobody else can lead, and it is away for some seconds in any case
        if (!alone && world.meta().leader() != null && !world.elects(others)) {
            broken(SafetyRule.RESTART, "without " + server + " the meta group has no quorum, while it is restarted");
        }
        for (StreamGroup stream : world.streams().values()) {
            boolean shared =
                    stream.copies().containsKey(server) && stream.copies().size() > 2;
            if (shared && stream.leader() != null && !stream.elects(others)) {
                broken(
                        SafetyRule.RESTART,
                        "without " + server + " " + stream.id() + " has no quorum, while it is restarted");
            }
        }
    }

    private void beside(ServerName server) {
        Node then = before().nodes().get(server);
        Node now = after().nodes().get(server);
        if (then == null || now == null || then.version().equals(now.version())) {
            return;
        }
        after().nodes().values().stream()
                .filter(n -> after().here().contains(n.name()))
                .filter(n -> !Upgrades.runTogether(n.version(), now.version()))
                .findFirst()
                .ifPresent(other -> broken(
                        SafetyRule.RELEASES,
                        server + " would run " + now.version() + " beside " + other.name() + ", which runs "
                                + other.version() + ", and these two must not run side by side"));
    }

    private void evicted(StreamGroup stream, ServerName server, World world) {
        Copy copy = stream.copies().get(server);
        if (copy == null || copy.blank() || trace.givesUp(stream)) {
            return;
        }
        SortedSet<ServerName> here = world.here();
        long safe = stream.held(here).entrySet().stream()
                .filter(e -> !e.getKey().equals(server))
                .filter(e -> copy.equals(Copy.UNSEEN) || e.getValue().compareTo(copy) >= 0)
                .count();
        int needed = here.contains(server)
                ? Quorum.of(stream.replicas())
                : Quorum.of(stream.copies().size());
        if (safe < Math.max(1, needed)) {
            broken(
                    SafetyRule.EVICTION,
                    "the removal of " + server + " gives up a copy of " + stream.id() + ", of which " + safe
                            + " others are available, but the loss report does not say so");
        }
    }

    /** A stream that the plan creates anew must not come back by itself before. */
    private void emptied(StreamGroup before, ServerName server) {
        World after = after();
        StreamGroup now = after.streams().get(before.id());
        boolean electsEmpty = now != null && !before.elects(before().here()) && now.electsBlank(after.here());
        if (electsEmpty && trace.plan().stream().skip(step).anyMatch(a -> anew(a, before))) {
            broken(
                    SafetyRule.EMPTY,
                    before.id(),
                    "the removal of " + server + " brings " + before.id()
                            + " back empty, and it accepts writes before the plan creates it anew");
        }
    }

    private static boolean anew(Action action, StreamGroup stream) {
        return action.is(MAKES_ANEW) && stream.id().equals(action.stream());
    }

    private void holderGone(StreamGroup stream, ServerName server, World world, Action action) {
        Copy copy = stream.copies().getOrDefault(server, Copy.BLANK);
        SortedSet<ServerName> here = world.here();
        boolean blanks = stream.copies().entrySet().stream()
                .anyMatch(e -> here.contains(e.getKey()) && e.getValue().blank());
        if (here.contains(server) && !copy.blank() && blanks) {
            broken(
                    SafetyRule.HOLDER,
                    action.phrase() + " removes a copy of " + stream.id() + " while blank members of it exist");
        }
    }

    private void world(World world) {
        SortedSet<ServerName> here = world.here();
        for (StreamGroup stream : world.streams().values()) {
            Optional<Copy> now = best(stream, here);
            if (now.isEmpty() && stream.electsBlank(here) && hasHolder(stream, world)) {
                broken(
                        SafetyRule.HOLDER,
                        stream.id(),
                        "blank members can elect an empty leader of " + stream.id()
                                + " while those that hold its messages are away");
            }
            StreamGroup start = trace.start().streams().get(stream.id());
            Optional<Copy> then =
                    start == null ? Optional.empty() : best(start, trace.start().here());
            if (then.isPresent()
                    && then.get().last() > 0
                    && (now.isEmpty() || now.get().compareTo(then.get()) < 0)) {
                broken(
                        SafetyRule.DATA,
                        stream.id(),
                        "a survivor held " + stream.id() + " up to "
                                + then.get().last() + ", and after "
                                + action().phrase() + " no running server does");
            }
        }
    }

    /** Returns whether a copy with messages exists on a server that does not answer and was not given up. */
    private static boolean hasHolder(StreamGroup stream, World world) {
        return stream.copies().entrySet().stream()
                .filter(e -> !e.getValue().blank() && !world.here().contains(e.getKey()))
                .anyMatch(e -> {
                    Node node = world.nodes().get(e.getKey());
                    SiteName site = node == null ? null : node.site();
                    return site == null || !world.attested().contains(site);
                });
    }

    private static Optional<Copy> best(StreamGroup stream, SortedSet<ServerName> here) {
        return stream.held(here).values().stream().max(Comparator.naturalOrder());
    }
}
