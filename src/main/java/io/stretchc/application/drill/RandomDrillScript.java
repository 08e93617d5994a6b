package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillResults.Disks;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.random.InjectedFault;
import io.stretchc.drill.random.InjectedFault.Phase;
import io.stretchc.drill.random.RandomDrill;
import io.stretchc.drill.random.RandomDrillStream;
import io.stretchc.drill.report.Milestone;
import io.stretchc.lab.process.Lab;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Runs a {@link RandomDrill}: a loss with failover and failback, or changes of the topology, while faults are injected.
 *
 * @param fullDiskSkipped whether the seed asks for a full disk, which cannot be mounted on this machine
 */
record RandomDrillScript(RandomDrill drill, boolean fullDiskSkipped) implements DrillScript {
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** Creates the script, without the faults that this machine cannot inject. */
    static RandomDrillScript of(RandomDrill drill) {
        RandomDrill withoutFullDisk = drill.without(InjectedFault.Kind.FULL_DISK);
        boolean fullDiskSkipped = !withoutFullDisk.equals(drill) && !Lab.canFill();
        return new RandomDrillScript(fullDiskSkipped ? withoutFullDisk : drill, fullDiskSkipped);
    }

    @Override
    public void prepare(DrillSession session) throws DrillException {
        if (drill.plannedChange()) {
            session.topologyFile().edit(draft -> draft.declare(drill.streams(), session.version()));
        }
    }

    @Override
    public String subtitle(DrillTarget target) {
        if (drill.plannedChange()) {
            return describeChanges();
        }
        return (drill.permanentLoss() ? "permanent loss of " : "temporary outage of ")
                + target.label()
                + (fullDiskSkipped ? " (full-disk fault skipped)" : "");
    }

    @Override
    public List<String> createStreams(DrillStreams streams) throws DrillException {
        return streams.create(drill.streams());
    }

    @Override
    public String loadStreamKinds() {
        return "none";
    }

    /** The seed decides all streams, and the simulated operator looks after only those. */
    @Override
    public boolean checksContents() {
        return false;
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        announce(session);
        if (drill.leadersInLostScope()) {
            session.moveLeadersIntoSite();
        }
        session.warmUp();
        var operator = new SimulatedOperator(session, drill);
        if (drill.plannedChange()) {
            session.mark(Milestone.Kind.CHANGE_STARTED);
        } else {
            loseAndRecover(session, operator);
        }
        for (int i = 0; i < drill.changes().size(); i++) {
            Phase phase = drill.plannedChange() && i == 0 ? Phase.FIRST : Phase.SECOND;
            operator.makeChange(drill.changes().get(i), phase);
        }
        session.mark(drill.plannedChange() ? Milestone.Kind.APPLIED : Milestone.Kind.FAILBACK_APPLIED);
    }

    private void loseAndRecover(DrillSession session, SimulatedOperator operator) throws DrillException {
        String lost = drill.lostScope().text();
        ClusterSnapshot before = session.observe();
        session.killSite();
        if (drill.disksWiped()) {
            session.runLabCommand("wipe", "wipe", lost);
        }
        session.recordServerLoss(before, session.target().servers(), drill.permanentLoss() ? Disks.LOST : Disks.KEPT);

        if (drill.permanentLoss()) {
            session.beginInTarget(DrillPhase.FAIL_OVER);
            operator.planAndApply(List.of("--lost", lost), Phase.FIRST);
        } else if (session.supportsTemporaryFailover()) {
            session.beginInTarget(DrillPhase.FAIL_OVER);
            operator.planAndApply(List.of("--unavailable", lost), Phase.FIRST);
        }
        session.mark(Milestone.Kind.APPLIED);
        session.hold();

        if (drill.permanentLoss()) {
            List<String> rebuild = drill.sameNames() ? List.of("--rebuild", lost, "--same-names") : List.of();
            session.beginInTarget(DrillPhase.REBUILD);
            operator.planAndApply(rebuild, Phase.SECOND);
        } else if (session.supportsTemporaryFailover()) {
            session.beginInTarget(DrillPhase.REJOIN);
            operator.planAndApply(List.of("--unavailable", lost), Phase.SECOND);
        } else {
            SiteLossScript.startSiteManually(session, lost);
        }
        operator.followStatusUntilHealthy(Phase.SECOND);
    }

    /** Prints what the seed has decided. */
    private void announce(DrillSession session) {
        DrillProgress progress = session.progress();
        progress.notice("Seed " + drill.seed() + ": " + subtitle(session.target()));
        if (!drill.plannedChange() && drill.disksWiped()) {
            progress.detail("The disks are lost too");
        }
        drill.streams().forEach(stream -> progress.detail("Stream " + stream.title()));
        drill.faults().forEach(fault -> progress.detail("Scheduled fault: " + drill.describe(fault)));
        if (!drill.plannedChange() && !drill.changes().isEmpty()) {
            progress.detail("Scheduled change after the failback: " + describeChanges());
        }
        if (fullDiskSkipped) {
            progress.notice("Skipping the full-disk fault: it needs Linux and root");
        }
    }

    private String describeChanges() {
        return drill.changes().stream().map(RandomDrill.Change::title).collect(Collectors.joining(", then "));
    }

    /** Checks that every mirror and every stream with a source catches up with its origin. */
    @Override
    public void verifyAfterLoad(DrillSession session) throws DrillException {
        String lagging = DrillShell.poll(CATCH_UP_TIMEOUT, POLL_INTERVAL, () -> {
            ClusterSnapshot snapshot = session.observe();
            return drill.streams().stream()
                    .filter(stream -> stream.origin() != null)
                    .filter(stream -> !hasCaughtUp(snapshot, stream, session.version()))
                    .map(stream -> describeLag(snapshot, stream))
                    .collect(Collectors.joining("; "));
        });
        if (!lagging.isEmpty()) {
            session.results().recordViolation(lagging + ".");
        }
    }

    private static String describeLag(ClusterSnapshot snapshot, RandomDrillStream derived) {
        return Messages.format(
                "Stream `%s` has %s messages, but its origin `%s` has %s",
                derived.name(),
                leaderMessageCount(snapshot, derived.name()),
                derived.origin(),
                leaderMessageCount(snapshot, String.valueOf(derived.origin())));
    }

    private boolean hasCaughtUp(ClusterSnapshot snapshot, RandomDrillStream derived, ServerVersion version) {
        long messages = leaderMessageCount(snapshot, derived.name());
        long originMessages = leaderMessageCount(snapshot, String.valueOf(derived.origin()));
        if (messages > originMessages) {
            // An origin with one replica, or in memory, may have lost messages after they were copied.
            return drill.streams().stream()
                    .filter(stream -> stream.name().equals(derived.origin()))
                    .anyMatch(origin -> origin.replicas() == 1 || origin.inMemory());
        }
        if (messages < originMessages) {
            // A plan that scales a stream with sources to one replica warns that it may skip messages.
            return derived.kind() == RandomDrillStream.Kind.SOURCING
                    && !ServerFact.COPYING_SURVIVES_SHRINKING.isTrueFor(version)
                    && snapshot.streams().stream()
                            .filter(stream -> stream.name().equals(derived.name()))
                            .anyMatch(stream -> stream.config().replicas() == 1);
        }
        return true;
    }

    /** Returns the number of messages on the leader of a stream; -1 if it has no leader. */
    private static long leaderMessageCount(ClusterSnapshot snapshot, String streamName) {
        return snapshot.streams().stream()
                .filter(stream -> stream.name().equals(streamName))
                .flatMap(stream -> stream.live().replicas().stream()
                        .filter(replica -> replica.server().equals(stream.live().leader())))
                .mapToLong(StreamState.Replica::messages)
                .findFirst()
                .orElse(-1);
    }
}
