package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.steps.Trait.ADDS_VOTES;
import static io.stretchc.recovery.steps.Trait.CHANGES_MEMBERS;
import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;
import static io.stretchc.recovery.steps.Trait.CONFIRMS_META_LEADER;
import static io.stretchc.recovery.steps.Trait.COUNTS_SERVERS;
import static io.stretchc.recovery.steps.Trait.FORCES;
import static io.stretchc.recovery.steps.Trait.FORCES_WITHOUT_META_LEADER;
import static io.stretchc.recovery.steps.Trait.FORCES_WITHOUT_STREAM_QUORUM;
import static io.stretchc.recovery.steps.Trait.LAPSES;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks the laws about the order of steps. */
final class OrderLaws extends Laws {
    /** The servers to which the lead of the meta group was moved last. */
    private List<ServerName> leads = List.of();

    OrderLaws(Trace trace) {
        super(trace);
    }

    @Override
    void check() {
        census();
        for (step = 0; step < trace.tried(); step++) {
            attestation(action(), before());
            leaderOff(action(), before());
            replicas(action());
            ours(action(), before());
        }
        oneChange();
    }

    private void census() {
        boolean first = !trace.plan().isEmpty()
                && trace.plan().get(0).is(COUNTS_SERVERS)
                && (trace.lost() == null || trace.plan().get(0).lost().contains(trace.lost()));
        if (!first) {
            broken(
                    SafetyRule.CENSUS,
                    trace.lost() == null
                            ? "the plan does not start with a census"
                            : "the plan does not start with a census that calls site " + trace.lost() + " lost");
        }
    }

    private void attestation(Action action, World world) {
        SiteName site = trace.lost() != null ? trace.lost() : away(action, world);
        if (site != null && !world.attested().contains(site) && forces(action, world)) {
            broken(
                    SafetyRule.ATTESTATION,
                    "nobody has attested that site " + site + " is gone, but " + action.phrase()
                            + " relies on that: if the site is only cut off, both sides go on");
        }
    }

    /** The site that the action would give up, of those that are away. */
    private static @Nullable SiteName away(Action action, World world) {
        ServerName leaving = world.named(action.leavesMetaGroup());
        if (leaving != null) {
            Node node = world.nodes().get(leaving);
            SiteName site = node == null ? null : node.site();
            return site != null && world.cuts().contains(site) ? site : null;
        }
        return action.is(LAPSES) && !world.cuts().isEmpty() ? world.cuts().first() : null;
    }

    private static boolean forces(Action action, World world) {
        StreamGroup stream = world.stream(action.stream());
        return action.is(FORCES)
                || (action.is(FORCES_WITHOUT_META_LEADER) && world.meta().leader() == null)
                || (action.is(FORCES_WITHOUT_STREAM_QUORUM) && stream != null && !stream.elects(world.here()));
    }

    private void oneChange() {
        var moving = new TreeSet<StreamId>();
        var half = new TreeSet<StreamId>(); // changed, current, and with a dead member that goes next
        boolean electing = false;
        for (step = 0; step < trace.tried(); step++) {
            Action action = action();
            World world = before();
            StreamId id = action.stream();
            if (id != null && action.is(WAITS)) {
                if (action.away() > dead(id, world)) {
                    unconfirmed(action, "it skips members that run, or do not exist");
                } else if (action.away() > 0 && moving.contains(id)) {
                    half.add(id);
                } else if (action.away() == 0) {
                    half.remove(id);
                    moving.remove(id);
                }
            } else if (action.is(CONFIRMS_META_LEADER)) {
                electing = false;
            } else if (id != null && action.leavesStream() != null) {
                if (!moving.add(id) && !half.remove(id)) {
                    unconfirmed(action, "the plan did not wait for its last change");
                }
            } else if (id != null && action.is(CHANGES_REPLICAS)) {
                if (!moving.add(id)) {
                    unconfirmed(action, "the plan did not wait for its last move");
                }
                if (electing) {
                    unconfirmed(action, "the plan did not check that the meta group has a leader");
                }
            } else if (action.is(CHANGES_MEMBERS)) {
                var open = new TreeSet<>(moving);
                open.removeIf(moved -> half.contains(moved) && leavesBy(action, moved, world));
                if (!open.isEmpty()) {
                    unconfirmed(action, "the move of " + open.first() + " was not waited for");
                }
                if (electing && !action.is(ADDS_VOTES)) {
                    unconfirmed(action, "the plan did not check that the meta group has a leader");
                }
                electing |= action.is(ADDS_VOTES) && world.meta().leader() == null;
            }
        }
        if (trace.failed() == null && electing) {
            broken(SafetyRule.ONE_CHANGE, "the plan ends without checking that the meta group has a leader");
        }
        if (trace.failed() == null && !moving.isEmpty()) {
            broken(SafetyRule.ONE_CHANGE, "the plan ends before the move of " + moving.first() + " is confirmed");
        }
    }

    /** Members of a stream that do not run. */
    private static long dead(StreamId id, World world) {
        StreamGroup stream = world.streams().get(id);
        return stream == null
                ? 0
                : stream.copies().keySet().stream()
                        .filter(n -> !world.here().contains(n))
                        .count();
    }

    /** A peer that a stream cannot remove by its id leaves the stream by its removal from the meta group (2.10.27). */
    private static boolean leavesBy(Action action, StreamId id, World world) {
        StreamGroup stream = world.streams().get(id);
        Peer leaving = action.leavesMetaGroup();
        return leaving != null
                && leaving.name() == null
                && stream != null
                && stream.copies().containsKey(world.named(leaving.id()));
    }

    private void unconfirmed(Action action, String why) {
        broken(SafetyRule.ONE_CHANGE, action.phrase() + " comes too early: " + why);
    }

    private void leaderOff(Action action, World world) {
        if (action.is(MOVES_LEADER) && action.stream() == null) {
            leads = action.preferred();
        }
        ServerName going = action.stops() == null ? world.named(action.leavesMetaGroup()) : action.stops();
        if (going != null
                && world.here().contains(going)
                && world.meta().peers().contains(going)
                && (leads.isEmpty() || leads.contains(going))) {
            broken(
                    SafetyRule.LEADER_OFF,
                    action.phrase()
                            + " may hit the leader of the meta group, which was not moved to another server before");
        }
    }

    /** Only members that the target calls gone may be removed, and reserves. */
    private void ours(Action action, World world) {
        ServerName going = world.named(action.leavesMetaGroup());
        Node node = going == null ? null : world.nodes().get(going);
        if (node != null
                && node.role() == Role.SERVER
                && world.meta().peers().contains(node.name())
                && !trace.target().leaves(node.name())) {
            broken(SafetyRule.NOT_OURS, action.phrase() + " removes a server that is to stay a member");
        }
    }

    private void replicas(Action action) {
        StreamGroup stream = before().stream(action.stream());
        if (stream != null && action.awaitedReplicas() > stream.replicas()) {
            broken(
                    SafetyRule.MOVE_ONLY,
                    stream.id() + " has " + stream.replicas() + " replicas, and " + action.awaitedReplicas()
                            + " are waited for, which would require scaling it");
        }
    }
}
