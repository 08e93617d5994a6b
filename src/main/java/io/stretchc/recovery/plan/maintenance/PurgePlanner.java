package io.stretchc.recovery.plan.maintenance;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Plans how all traces of former servers are removed. Streams and consumers that count a former server first get another one ({@code STREAM.PEER.REMOVE}; on 2.10.27 an update that changes nothing leaves the peer). Then the meta group removes former members, one at a time, and then servers that still run but are no longer needed are stopped.
 *
 * <p>A peer whose name is unknown is addressed by its id. From 2.12.6 on, a stream accepts that (seen on 2.12.15 and 2.15.1); before, the answer is 400/10040 (2.10.27, 2.11.17), and the stream gets another server by the peer's removal from the meta group. If the peer is not a member any more, the stream moves to another placement, and back.
 */
public final class PurgePlanner extends AbstractScenarioPlanner {
    private final StalePeers traces;
    private final List<Peer> members;
    private final Map<StreamAssessment, List<Peer>> streams = new LinkedHashMap<>();
    private final Map<StreamAssessment, List<String>> detours = new LinkedHashMap<>();
    private final List<String> gone = new ArrayList<>();

    public PurgePlanner(PlanningContext facts, Scenario scenario, StalePeers traces) {
        super(facts, scenario, traces.leaving(), traces.leaving().natives(facts));
        this.traces = traces;
        members = traces.members();
    }

    @Override
    public void decide() {
        facts.streams().forEach(this::decide);
        members.forEach(this::member);
        absent();
    }

    @Override
    public PlanResult way() {
        steps.census(
                List.of(), coming.former().stream().filter(n -> !facts.runs(n)).toList(), natives.keySet());
        streams.forEach(this::replace);
        members.stream().filter(p -> p.name() == null).forEach(this::remove);
        leave(coming.former());
        warnings();
        return end(
                !streams.isEmpty() || !members.isEmpty() || !traces.idle().isEmpty(),
                "First streams replace former servers, then the meta group removes them, then those that still run are"
                        + " stopped.",
                "The members of the meta group are those of the topology, no stream and no consumer counts another server,"
                        + " and no other server runs.");
    }

    private void decide(StreamAssessment fate) {
        List<Peer> peers = traces.of(fate);
        if (peers.isEmpty()) {
            return;
        }
        List<String> tags = fate.tags();
        int places = homes.candidates(tags).size();
        if (fate.hasNoSurvivor()) {
            gone.add(fate.name());
            losses.add(LossReport.entry(fate, false));
        } else if (fate.minority() || fate.leader() == null) {
            refuse(fate, Reason.UNFINISHED, """
                    and has no majority without it.

                    Start the servers that hold it. If they are gone for good, name them: `stretchc plan --lost
                    SERVER,SERVER`.""");
        } else if (peers.stream().map(Peer::name).toList().containsAll(fate.holders())) {
            refuse(fate, Reason.SURVIVORS_MISSING, """
                    and no other server that answers has a copy of it.

                    Make %s a member again: `stretchc plan readmit --keep-stores`; or back the stream up and delete it
                    first.""", fate.holders());
        } else if (places < fate.replicas()) {
            refuse(fate, Reason.NOWHERE_TO_GO, """
                    and no other server of its placement can take the place: it needs %s, and there are %s (503/10075).

                    Give it servers, or another placement: `stretchc plan fallback`.""", fate.replicas(), places);
        } else if (mayComeBack(peers)) {
            refuse(fate, Reason.NOT_BACK, """
                    and the meta leader still counts one of them that does not answer as alive, as it does for 150 s to 240 s after a
                    kill: when another one leaves, it could be given the replica again.

                    Plan again in four minutes.""");
        } else {
            streams.put(fate, peers);
            if (peers.stream().anyMatch(p -> !callable(p) && !traces.member(p.id()))) {
                homes.detour(tags, fate.replicas())
                        .ifPresentOrElse(
                                aside -> detours.put(fate, aside),
                                () -> refuse(fate, Reason.NOWHERE_TO_GO, """
                                whose name is unknown. nats-server %s cannot remove a peer from a stream by its id, and there is no
                                other placement from which the stream could come back.

                                Declare a placement with at least %s servers.""", facts.version, fate.replicas()));
            }
        }
    }

    @FormatMethod
    private void refuse(StreamAssessment fate, Reason reason, @FormatString String why, @Nullable Object... values) {
        List<String> peers = traces.of(fate).stream().map(Peer::label).toList();
        String counts = "The " + fate.label() + " counts " + Messages.all(peers) + ", ";
        refuse(reason, "%s%s", counts, Messages.text(why, values));
    }

    /** When several leave one after another, the first is a candidate for the place of the next until it counts as offline. */
    private boolean mayComeBack(List<Peer> peers) {
        return peers.size() > 1
                && facts.snapshot.meta().members().stream()
                        .filter(m -> !m.now().offline() && (m.name() == null || !facts.isReachable(m.name())))
                        .anyMatch(m -> peers.stream().anyMatch(p -> p.id().equals(m.peer())));
    }

    /** Returns whether the stream accepts the name or id by which the peer can be addressed. */
    private boolean callable(Peer peer) {
        return peer.name() != null || ServerFact.STREAM_PEER_REMOVED_BY_ID.isTrueFor(facts.version);
    }

    /** Only reserves that are not needed and servers that do not take part may be removed. */
    private void member(Peer peer) {
        traces.state(peer)
                .filter(s -> s.jetstream() != ServerState.JetStream.DISABLED && facts.roleOf(s.name()) == Role.SERVER)
                .ifPresent(s -> refuse(Reason.STRANGER, """
                        `%s` is a member of the meta group and answers, but the topology does not declare it.

                        Add it to the topology, or stop it: a plan removes it when it does not answer.""", s.name()));
    }

    /** While servers of the topology are missing, the quorum may depend on a reserve. */
    private void absent() {
        List<ServerName> absent = facts.declared().stream()
                .filter(n -> !traces.member(n.peerId())
                        || !facts.isReachable(n)
                        || facts.standIns().contains(n))
                .sorted()
                .toList();
        if (absent.isEmpty()) {
            return;
        }
        String who = Messages.text("""
                %s [is|are] missing as a member: no answer, not in the meta group, or a stand-in in its place.""", absent);
        if (members.stream().anyMatch(p -> traces.state(p).isPresent())
                || absent.stream().anyMatch(n -> facts.standIns().contains(n))) {
            refuse(Reason.UNFINISHED, """
                    %s The reserve that stands in for it is still needed.

                    Bring it back: `stretchc plan restore`, `readmit` or `return`. Or update the topology to the
                    servers that run: increase `generation` of the servers that were replaced by one.""", who);
        } else {
            warn("%s The topology declares it: `stretchc plan readmit` makes a removed server a member again.", who);
        }
    }

    private void replace(StreamAssessment fate, List<Peer> peers) {
        List<String> aside = detours.get(fate);
        List<Peer> called = peers.stream().filter(this::callable).toList();
        if (aside != null) {
            change.detour(
                    fate,
                    aside,
                    "It counts a peer with an unknown name, and nats-server " + facts.version
                            + " cannot remove a peer from a stream by its id.");
        } else {
            change.replace(
                    fate,
                    called,
                    List.of(),
                    peers.size() - called.size(),
                    "nothing to undo: the peer no longer holds the stream",
                    "It counts a server that no longer holds it. Another server of its placement takes the place;"
                            + " no server leaves the meta group before that server has its copy.");
        }
    }

    /** Removes a member without a name, which gives the streams another server that do not accept its id. */
    private void remove(Peer peer) {
        steps.removeId(peer.id())
                .because(
                        "The topology does not declare it, and it does not answer. It counts for the quorum until it is removed."
                                + " Members are removed one at a time, and each removal is confirmed in the leader's list.");
        streams.forEach((fate, peers) -> {
            List<Peer> left = peers.stream().filter(p -> !callable(p)).toList();
            if (left.contains(peer) && !detours.containsKey(fate)) {
                steps.awaitStream(fate, peer, left.size() - 1 - left.indexOf(peer))
                        .because(
                                "nats-server " + facts.version
                                        + " cannot remove a peer from a stream by its id. The removal from the meta group gives"
                                        + " the stream another server; no other member is removed before that server has its copy.");
            }
        });
    }

    private void warnings() {
        gone(gone);
        List<ServerName> stay = facts.filterReachable(natives.keySet());
        // the connect URLs of a dead server were gone within 3 s (2.10.27); a route in a configuration was dialled once
        // a second
        // until the configuration without it was reloaded (2.10.27, 2.15.1)
        String next = ServerFact.CONFIG_DIGEST.isTrueFor(facts.version)
                ? "IV108 of `stretchc verify` names those of " + Messages.all(stay) + " that run another configuration."
                : "nats-server " + facts.version + " does not report its configuration: look at the files of "
                        + Messages.all(stay) + ".";
        warn("""
                What servers learned about former servers by gossip, such as connect URLs, disappears within seconds. A route in a
                configuration does not: a server that has one keeps dialling it, and logs that it fails, until the server is reloaded
                with the output of `stretchc compile`. %s""", next);
        warn("""
                The members remember a removed name, and its id stays in their logs until those are compacted; neither has any effect.
                Snapshots and journals of stretchc mention former servers as long as you keep them, but no command reads them unless
                you name them.""");
    }
}
