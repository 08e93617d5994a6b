package io.stretchc.application.drill;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.random.InjectedFault;
import io.stretchc.drill.random.RandomDrill;
import io.stretchc.drill.random.RandomDrillStream;
import io.stretchc.drill.report.Milestone;
import io.stretchc.lab.process.Lab;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A night at random: its loss, the way out and the way home while other things go wrong.
 *
 * @param fullDiskSkipped whether no disk is full, though the seed asks for it, since none can be mounted here
 */
record RandomDrillScript(RandomDrill drill, boolean fullDiskSkipped) implements DrillScript {
    private static final int CATCH_UP_TIMEOUT_SECONDS = 90;
    private static final long POLL_MILLIS = 2000;

    /** The night as far as this machine permits it. */
    static RandomDrillScript of(RandomDrill drill) {
        RandomDrill withoutFullDisk = drill.without(InjectedFault.Kind.FULL_DISK);
        return withoutFullDisk.equals(drill) || Lab.canFill()
                ? new RandomDrillScript(drill, false)
                : new RandomDrillScript(withoutFullDisk, true);
    }

    @Override
    public void prepare(DrillSession session) throws DrillException {
        if (drill.plannedChange()) {
            session.topologyFile().edit(d -> d.declare(drill.streams(), session.version()));
        }
    }

    @Override
    public String subtitle(DrillTarget target) {
        if (drill.plannedChange()) {
            return "of changes: " + describeChanges();
        }
        return "without " + drill.lostScope() + (drill.permanentLoss() ? "" : " for a while")
                + (fullDiskSkipped ? ", leaving out a full disk" : "");
    }

    @Override
    public List<String> createStreams(DrillStreams streams) throws DrillException {
        return streams.create(drill.streams());
    }

    @Override
    public String loadStreamKinds() {
        return "none";
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        announce(session.shell());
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
            operator.change(drill.changes().get(i), i > 0 || !drill.plannedChange());
        }
        session.mark(drill.plannedChange() ? Milestone.Kind.APPLIED : Milestone.Kind.FAILBACK_APPLIED);
    }

    /** Loses servers, goes on without them, and gets them back. */
    private void loseAndRecover(DrillSession session, SimulatedOperator operator) throws DrillException {
        String lost = drill.lostScope().text();
        ClusterSnapshot before = session.observe();
        session.killSite();
        if (drill.disksWiped()) {
            session.runLabCommand("disks", "wipe", lost);
        }
        session.recordServerLoss(before, session.target().servers(), drill.permanentLoss());
        if (drill.permanentLoss()) {
            operator.carriedOut(List.of("--lost", lost), false);
        } else if (!session.cannotBridge()) {
            operator.carriedOut(List.of("--away", lost), false);
        }
        session.mark(Milestone.Kind.APPLIED);
        DrillShell.pause(DrillSession.HOLD_MILLIS);
        if (drill.permanentLoss()) {
            operator.carriedOut(
                    drill.sameNames() ? List.of("restore", "--site", lost, "--same-names") : List.of(), true);
        } else if (session.cannotBridge()) {
            SiteLossScript.startSiteManually(session, lost);
        } else {
            operator.carriedOut(List.of("--away", lost), true);
        }
        operator.followed(true);
    }

    /** Says what the seed has decided. */
    private void announce(DrillShell shell) {
        String seed = "seed " + drill.seed() + ": ";
        if (drill.plannedChange()) {
            shell.report(seed + describeChanges());
        } else {
            shell.report(seed + drill.lostScope() + " is lost" + (drill.permanentLoss() ? " for good" : " for a while")
                    + (drill.disksWiped() ? ", with its disks" : ""));
        }
        drill.streams().stream().map(RandomDrillStream::title).forEach(shell::report);
        drill.faults().forEach(t -> shell.report(t.title(drill.plannedChange())));
        if (!drill.plannedChange() && !drill.changes().isEmpty()) {
            shell.report("when everything is back, the topology changes: " + describeChanges());
        }
        if (fullDiskSkipped) {
            shell.report("left out: a full disk, since no disk can be mounted here; that needs Linux and root");
        }
    }

    private String describeChanges() {
        return drill.changes().stream().map(RandomDrill.Change::title).collect(Collectors.joining(", then "));
    }

    /** A stream that copies another one must have all its messages in the end. */
    @Override
    public void verifyAfterLoad(DrillSession session) throws DrillException {
        String behind = DrillShell.poll(CATCH_UP_TIMEOUT_SECONDS, POLL_MILLIS, () -> {
            ClusterSnapshot snapshot = session.observe();
            return drill.streams().stream()
                    .filter(s -> s.origin() != null)
                    .filter(s -> !hasCaughtUp(snapshot, s, session.version()))
                    .map(s ->
                            s.name() + " has " + leaderMessageCount(snapshot, s.name()) + " messages and " + s.origin()
                                    + ", which it copies, " + leaderMessageCount(snapshot, String.valueOf(s.origin())))
                    .collect(Collectors.joining("; "));
        });
        if (!behind.isEmpty()) {
            session.results().fault(behind + ".", true);
        }
    }

    /**
     * An origin with one copy, or in memory, may have lost messages that were copied before. A plan that scales a stream with
     * sources to one replica warns that some may be left out.
     */
    private boolean hasCaughtUp(ClusterSnapshot snapshot, RandomDrillStream derived, ServerVersion version) {
        long messages = leaderMessageCount(snapshot, derived.name());
        long originMessages = leaderMessageCount(snapshot, String.valueOf(derived.origin()));
        boolean originMayLoseMessages = drill.streams().stream()
                .anyMatch(s -> s.name().equals(derived.origin()) && (s.replicas() == 1 || s.inMemory()));
        boolean mayHaveSkippedMessages = derived.kind() == RandomDrillStream.Kind.SOURCING
                && !ServerFact.COPYING_SURVIVES_SHRINKING.isTrueFor(version)
                && snapshot.streams().stream()
                        .anyMatch(s ->
                                s.name().equals(derived.name()) && s.config().replicas() == 1);
        return messages == originMessages
                || (originMayLoseMessages && messages > originMessages)
                || (mayHaveSkippedMessages && messages < originMessages);
    }

    /** The messages of the leader's copy; -1 without a leader. */
    private static long leaderMessageCount(ClusterSnapshot snapshot, String stream) {
        return snapshot.streams().stream()
                .filter(s -> s.name().equals(stream))
                .flatMap(s -> s.now().copies().stream()
                        .filter(c -> c.server().equals(s.now().leader())))
                .mapToLong(StreamState.Copy::messages)
                .findFirst()
                .orElse(-1);
    }
}
