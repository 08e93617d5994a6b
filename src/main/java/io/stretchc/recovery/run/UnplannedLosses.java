package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.EXCLUDES_RETURN;
import static io.stretchc.recovery.steps.Trait.MAKES_ANEW;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Streams with no copy left that a plan did not know about: only a meta leader lists them, and most recovery plans are made while there is none. Removals give such streams up, and bring them back empty where other servers match (2.9.10, 2.10.27, 2.15.1), so before the first removal the loss report must name them.
 */
final class UnplannedLosses {
    private final Plan plan;
    private final Cluster cluster;
    private final Set<StreamId> reported = new HashSet<>();
    private boolean looked;

    UnplannedLosses(Plan plan, Cluster cluster) {
        this.plan = plan;
        this.cluster = cluster;
        plan.losses().forEach(l -> reported.add(l.id()));
    }

    /**
     * Stops a recovery that would give up a stream without approval; observes only once.
     *
     * @return what could not be observed; empty when everything was
     */
    List<String> check(ClusterSnapshot seen) throws ApplyFailure, QueryFault {
        if (looked || !plan.scenario().recovers()) {
            return List.of();
        }
        Cluster.Unheld unheld = cluster.unheld();
        List<String> others = Stream.concat(
                        unheld.streams().stream(), seen.streams().stream().filter(s -> cut(seen, s)))
                .filter(s -> !reported.contains(StreamId.of(s)))
                .map(s -> s.account() + "/" + s.name())
                .distinct()
                .sorted()
                .toList();
        looked = unheld.unseen().isEmpty();
        if (!others.isEmpty()) {
            throw ApplyFailure.refused("""
                    %s [stream has|streams have] no copy, or too few, on the servers that answer, and [is|are] not in the loss
                    report of this plan, since no leader listed [it|them] when the plan was made: %s. No server is removed, since
                    that would give [it|them] up. Make a new plan: its loss report has [it|them], with a backup where there is
                    one, and it continues from here.""", others.size(), others);
        }
        return unheld.unseen();
    }

    /** Returns whether most members of the stream do not answer. A survivor that came back empty takes part in its streams again as soon as there is a leader, with nothing in them (2.10.27). */
    private static boolean cut(ClusterSnapshot seen, StreamState stream) {
        long alive = stream.members().stream()
                .filter(m -> seen.members().stream().anyMatch(s -> s.peer().equals(m.peer())))
                .count();
        return stream.now().leader() == null
                && alive < Quorum.of(Math.max(1, stream.members().size()));
    }

    /**
     * The streams that had no copy left, that no step created anew, and that exist: they came back empty, unless their site
     * returned with its data. So did those that only a meta leader lists, and whose members all began anew as stand-ins.
     */
    List<String> cameBack(ClusterSnapshot now) {
        if (plan.scenario().keepStores()) {
            return List.of();
        }
        var gone = new HashSet<StreamId>();
        plan.losses().stream().filter(l -> l.fate().gone()).forEach(l -> gone.add(l.id()));
        List<String> standIns = plan.steps().stream()
                .filter(s -> s.action().is(EXCLUDES_RETURN))
                .flatMap(s -> Stream.ofNullable(s.action().starts()))
                .map(ServerName::peerId)
                .toList();
        now.streams().stream()
                .filter(s -> !s.members().isEmpty() && s.members().stream().allMatch(m -> standIns.contains(m.peer())))
                .forEach(s -> gone.add(StreamId.of(s)));
        plan.steps().forEach(s -> {
            StreamId stream = s.action().stream();
            if (stream != null && s.action().is(MAKES_ANEW)) {
                gone.remove(stream);
            }
        });
        List<String> back = now.streams().stream()
                .filter(s -> !cut(now, s) && gone.contains(StreamId.of(s)))
                .map(s -> s.account() + "/" + s.name())
                .toList();
        return back.isEmpty() ? List.of() : List.of(Messages.text("""
                %s had no copy left. [It exists|They exist] again and [accepts|accept] writes, but all old messages are gone, unless you
                restored them. `stretchc restore-stream` brings them back from a backup""", back));
    }
}
