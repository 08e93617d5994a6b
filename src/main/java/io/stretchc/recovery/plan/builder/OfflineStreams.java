package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.status.membership.OfflineClusters;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.plan.warning.SuperClusterWarning;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reports what a plan means for the streams of {@link OfflineClusters}, and refuses one that would empty them. */
record OfflineStreams(PlanningContext context, Scenario scenario, List<Step> steps) {

    /** Removed or empty servers would leave the streams without replicas, or bring them back empty. */
    List<Refusal> findRefusals() {
        OfflineClusters offline = context.offlineClusters();
        List<ServerName> affected = offline.peers().stream()
                .filter(server -> actions()
                        .anyMatch(action -> Peer.of(server).equals(action.removedMetaPeer())
                                || (action.is(Trait.EMPTIES_STORE) && server.equals(action.server()))))
                .toList();
        if (affected.isEmpty()) {
            return List.of();
        }
        return List.of(Refusal.of(
                Refusal.Reason.LAST_REPLICA_AT_RISK,
                """
                %s cannot be replaced: no server of %s is up, so its streams would come back empty.
                Start the servers with their stores. If those are permanently lost, remove the cluster from the topology,
                and run %s.""",
                affected,
                offline.describe(),
                SuggestedCommands.declareLost(offline.peers())));
    }

    /** Returns an entry for each offline stream of a failover. */
    List<LossEntry> findLosses(Set<StreamId> reported) {
        if (scenario.lost() == null) {
            return List.of();
        }
        boolean removesPeers = actions().anyMatch(action -> action.removedMetaPeer() != null);
        return context.offlineStreams().stream()
                .filter(stream -> !reported.contains(stream))
                .map(stream -> removesPeers && !isDeclaredOffline(stream)
                        ? describeUnknownLocation(stream)
                        : describeResumption(stream))
                .toList();
    }

    private boolean isDeclaredOffline(StreamId stream) {
        return context.declaredStreams()
                .find(stream.account(), stream.name())
                .flatMap(context.topology()::placementCluster)
                .filter(context.offlineClusters().names()::contains)
                .isPresent();
    }

    private LossEntry describeResumption(StreamId stream) {
        String reason = "The stream " + describeOffline() + describeReplacement(stream);
        return LossEntry.ofOfflineStream(stream, LossEntry.Offline.RESUMES, 0, reason);
    }

    private LossEntry describeUnknownLocation(StreamId stream) {
        return LossEntry.withUnknownLocation(
                stream,
                context.offlineClusters().peers().stream().map(ServerName::text).toList(),
                "If only the removed servers had the stream, its messages are lost, and it can come back EMPTY. Otherwise it "
                        + describeOffline());
    }

    private String describeOffline() {
        return "is offline until " + context.offlineClusters().describe()
                + " returns, and then resumes with the messages in its stores. It keeps its name and subjects.";
    }

    private String describeReplacement(StreamId origin) {
        return context.mirrorsOf(origin).stream()
                .filter(mirror -> ServerFact.MIRRORS_PROMOTED.isTrueFor(context.version()) && !origin.isBucket())
                .findFirst()
                .map(mirror -> " " + Messages.format("""
                        To accept writes again before that, remove it from the topology, declare its subjects instead
                        of `mirror` for `%s`, and create this plan again.""", mirror.name()))
                .orElse("");
    }

    List<PlanWarning> findWarnings() {
        OfflineClusters offline = context.offlineClusters();
        if (offline.isEmpty()) {
            return List.of();
        }
        if (actions()
                .anyMatch(action -> offline.peers().stream().anyMatch(peer -> peer.equals(action.startedServer())))) {
            return describeReturn();
        }
        boolean mayBeIncomplete = !context.hasMetaLeader()
                || !context.input().accountsWithoutCredentials().isEmpty();
        return List.of(new SuperClusterWarning.StreamsOffline(
                offline.describe(), List.copyOf(context.offlineStreams()), mayBeIncomplete));
    }

    private List<PlanWarning> describeReturn() {
        List<StreamId> parked = context.snapshot().connectedStreams().stream()
                .filter(ConnectedStream::isParked)
                .map(stream -> new StreamId(stream.account(), stream.name()))
                .toList();
        List<StreamId> resuming = Lists.without(context.offlineStreams(), parked);
        var warnings = new ArrayList<PlanWarning>();
        if (!resuming.isEmpty()) {
            warnings.add(new SuperClusterWarning.StreamsResume(resuming));
        }
        if (!parked.isEmpty()) {
            warnings.add(new SuperClusterWarning.ParkedStreamsReturn(parked));
        }
        return warnings;
    }

    private Stream<Action> actions() {
        return steps.stream().map(Step::action);
    }
}
