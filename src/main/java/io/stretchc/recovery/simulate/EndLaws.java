package io.stretchc.recovery.simulate;

import static io.stretchc.recovery.steps.Trait.EXCLUDES_RETURN;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.simulate.ExpectedEndState.Server;
import io.stretchc.recovery.steps.Action;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks the laws about the state that a plan leaves behind: it is the target. */
final class EndLaws extends Laws {
    private final ExpectedEndState target = trace.target();
    private final World end = trace.end();
    private final SortedSet<ServerName> here = end.here();

    EndLaws(Trace trace) {
        super(trace);
    }

    @Override
    void check() {
        if (target.awaits()) {
            bridge();
        }
        step = trace.done();
        if (trace.failed() != null) {
            return;
        }
        if (end.meta().leader() == null && end.meta().size() > 0) {
            wrong("the meta group has no leader");
        }
        target.servers().forEach(this::server);
        members();
        relieved();
        if (target.awaits()) {
            bridged();
        } else {
            if (!end.meta().rescue().isEmpty()) {
                wrong("the quorum of " + end.meta().rescue().keySet() + " is still lowered");
            }
            end.streams().values().forEach(this::stream);
        }
    }

    private void bridge() {
        for (step = 0; step < trace.done(); step++) {
            Action action = action();
            if (action.is(EXCLUDES_RETURN)) {
                broken(
                        SafetyRule.BRIDGE,
                        action.phrase() + " cannot be undone when site " + trace.lost() + " returns with its data");
            }
        }
    }

    /** The quorum decides whether a stream accepts writes: a leader that lost its followers still claims to lead for a while (2.10.27, 2.15.1). */
    private void bridged() {
        for (StreamGroup stream : trace.start().streams().values()) {
            StreamGroup now = end.streams().get(stream.id());
            boolean could = stream.elects(trace.start().here());
            if (could && (now == null || now.leader() == null)) {
                wrong(stream.id() + " accepted writes at the beginning, but does not at the end");
            }
        }
    }

    private void server(ServerName server, Server goal) {
        Node node = end.nodes().get(server);
        if (node == null || node.role().votesOnly()) {
            return;
        }
        boolean member = end.meta().peers().contains(server);
        if (goal != Server.GONE && !member) {
            wrong(
                    trace.start().meta().peers().contains(server)
                            ? server + " was a member of the meta group, but is no longer"
                            : server + " is not a running member of the meta group");
        } else if (goal == Server.RUNS && here.contains(server) && end.removed().contains(server)) {
            wrong(server + " is not a running member of the meta group");
        } else if (goal == Server.GONE && here.contains(server)) {
            wrong(server + (member ? " is still a member of the meta group" : " still runs"));
        }
    }

    /** Whoever is a member in the end runs, and reserves have left; the last server may keep an arbiter beside it. */
    private void members() {
        boolean alone = here.stream().filter(s -> role(s) != Role.ARBITER).count() <= 1;
        for (ServerName peer : end.meta().peers()) {
            Role role = role(peer);
            if (!here.contains(peer) && target.servers().get(peer) != Server.STAYS) {
                wrong(peer + " is still a member of the meta group, but does not run");
            }
            if (role != null
                    && role.votesOnly()
                    && !target.reserves().contains(role)
                    && !(role == Role.ARBITER && alone)) {
                wrong(role.title() + " " + peer + " is still a member of the meta group");
            }
        }
        for (Node node : end.nodes().values()) {
            if (node.state() == Node.State.DISABLED && (target.leaves(node.name()) || !wasDisabled(node))) {
                wrong(node.name() + " was removed but still runs, with its JetStream disabled");
            }
        }
    }

    /** A server that was removed before the plan began is not always its purpose. */
    private boolean wasDisabled(Node node) {
        Node before = trace.start().nodes().get(node.name());
        return before != null && before.state() == Node.State.DISABLED;
    }

    private @Nullable Role role(ServerName name) {
        Node node = end.nodes().get(name);
        return node == null ? null : node.role();
    }

    /** All of these servers can be stopped at once. */
    private void relieved() {
        List<ServerName> servers = target.relieved();
        if (servers.isEmpty()) {
            return;
        }
        var others = new TreeSet<>(here);
        servers.forEach(others::remove);
        if (!end.elects(others)) {
            wrong("the meta group has no quorum without " + servers);
        }
        if (servers.contains(end.meta().leader())) {
            wrong(end.meta().leader() + " leads the meta group");
        }
        for (StreamGroup stream : end.streams().values()) {
            boolean works = stream.elects(here);
            if (servers.contains(stream.leader()) || (works && !stream.elects(others))) {
                wrong(stream.id() + " still needs one of " + servers);
            }
        }
    }

    /**
     * When fewer servers are left than a stream has replicas, or one of its members is away elsewhere, the stream must at least accept writes. A stream that the loss report calls gone may be left alone: without its configuration it cannot be created anew.
     */
    private void stream(StreamGroup stream) {
        LossEntry entry = trace.losses().get(stream.id());
        boolean gone = entry != null && entry.fate().gone();
        boolean changed = trace.plan().stream().anyMatch(a -> stream.id().equals(a.stream()) && !a.is(MOVES_LEADER));
        if (gone && trace.plan().stream().noneMatch(a -> stream.id().equals(a.stream()))) {
            return;
        }
        if (target.whole() == ExpectedEndState.Whole.CHANGED && !changed) {
            return; // another law says that it must not get worse
        }
        if (stream.leader() == null) {
            wrong(stream.id() + " does not accept writes");
            return;
        }
        ExpectedEndState.Stream goal = target.streams().get(stream.id());
        if (goal != null && (stream.replicas() != goal.replicas() || !Tag.same(stream.tags(), goal.tags()))) {
            wrong(stream.id() + " should have " + goal.replicas() + " replicas with the tags " + goal.tags()
                    + ", but has " + stream.replicas() + " with " + stream.tags());
        }
        boolean silent = stream.copies().keySet().stream()
                .anyMatch(s -> !here.contains(s) && target.servers().get(s) == Server.STAYS);
        long servers = here.stream()
                .filter(s -> end.meta().peers().contains(s) && role(s) != Role.ARBITER)
                .count();
        if (silent || servers < stream.replicas() || wanting(stream) || (!changed && catchesUp(stream))) {
            return;
        }
        boolean current = here.containsAll(stream.copies().keySet())
                && stream.copies().values().stream().distinct().count() == 1
                && stream.copies().values().stream().noneMatch(c -> c.blank());
        if (stream.copies().size() != stream.replicas() || !current || stream.change() != StreamGroup.Change.NONE) {
            List<ServerName> lacking = stream.copies().entrySet().stream()
                    .filter(c -> !here.contains(c.getKey())
                            || c.getValue().blank()
                            || !c.getValue().equals(stream.copies().get(stream.leader())))
                    .map(Map.Entry::getKey)
                    .toList();
            wrong(stream.id() + " does not get " + Messages.count(stream.replicas(), "current replica")
                    + (lacking.isEmpty()
                            ? ", but " + stream.copies().size()
                            : ": " + Messages.all(lacking) + " would not run, or lack messages"));
        }
    }

    /** Its placement has too few servers, and the plan is about something else. */
    private boolean wanting(StreamGroup stream) {
        return target.whole() == ExpectedEndState.Whole.PLACEABLE
                && end.choose(List.of(), stream.tags(), stream.replicas()).size() < stream.replicas();
    }

    /** All its members ran from the beginning with a leader: a member that is behind catches up by itself. */
    private boolean catchesUp(StreamGroup stream) {
        StreamGroup before = trace.start().streams().get(stream.id());
        SortedSet<ServerName> members = new TreeSet<>(stream.copies().keySet());
        return before != null
                && before.leader() != null
                && before.change() == StreamGroup.Change.NONE
                && members.equals(before.copies().keySet())
                && members.size() == stream.replicas()
                && trace.start().here().containsAll(members)
                && here.containsAll(members);
    }

    private void wrong(String sentence) {
        broken(SafetyRule.END, sentence);
    }
}
