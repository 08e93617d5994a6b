package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillResults.Disks;
import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.codec.StreamDraft;
import io.stretchc.drill.random.InjectedFault;
import io.stretchc.drill.random.InjectedFault.Kind;
import io.stretchc.drill.random.RandomDrill;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.Plan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Injects the faults of one phase of a random drill while {@code apply} runs. Each fault is injected once the journal
 * shows that its share of the plan's steps is done.
 */
final class FaultInjector implements DrillApply.Supervisor {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int MAX_LAB_ATTEMPTS = 50;

    /** The faults that the injector must undo when their time is up. A paused server resumes by itself. */
    private static final Set<Kind> KINDS_TO_UNDO = Set.of(Kind.FULL_DISK, Kind.LATE_RETURN, Kind.LOSE_SITE);

    private final DrillSession session;
    private final RandomDrill drill;
    private final List<InjectedFault> pending;
    private final List<ActiveFault> active = new ArrayList<>();
    private int planSteps = 1;
    private long lastFaultEndNanos = System.nanoTime();
    private long disturbedUntilNanos = System.nanoTime();
    private boolean siteLost;

    /** A fault that must be undone at the given {@link System#nanoTime}. */
    private record ActiveFault(InjectedFault fault, long endNanos) {}

    FaultInjector(DrillSession session, RandomDrill drill, InjectedFault.Phase phase) {
        this.session = session;
        this.drill = drill;
        this.pending = new ArrayList<>(
                drill.faults().stream().filter(fault -> fault.phase() == phase).toList());
    }

    boolean hasLostSite() {
        return siteLost;
    }

    /** Returns whether a fault has been in effect at any time since the given {@link System#nanoTime}. */
    boolean hasDisturbedSince(long nanos) {
        return !active.isEmpty() || disturbedUntilNanos > nanos;
    }

    void trackProgressOf(Plan plan) {
        planSteps = Math.max(1, plan.steps().size());
    }

    @Override
    public boolean killIfDue(Process process, DrillApply apply) throws DrillException {
        while (process.isAlive() && !(pending.isEmpty() && active.isEmpty())) {
            long completedSteps = apply.journal().stream()
                    .filter(Entry.Done.class::isInstance)
                    .map(Entry::step)
                    .distinct()
                    .count();
            for (InjectedFault fault : List.copyOf(pending)) {
                if (completedSteps * 100 >= (long) fault.progressPercent() * planSteps) {
                    pending.remove(fault);
                    if (fault.kind() == Kind.KILL_APPLY) {
                        DrillApply.kill(process);
                        return true;
                    }
                    inject(fault);
                }
            }
            undoExpired();
            DrillShell.pause(POLL_INTERVAL);
        }
        return false;
    }

    /**
     * Injects the faults whose moment was missed, because the last steps were quick or there was no plan, and waits
     * until all faults have ended.
     *
     * @return whether any were missed
     */
    boolean injectRemaining() throws DrillException {
        boolean anyPending = !pending.isEmpty();
        for (InjectedFault fault : pending) {
            if (fault.kind() != Kind.KILL_APPLY) {
                inject(fault);
            }
        }
        pending.clear();
        while (System.nanoTime() < lastFaultEndNanos) {
            DrillShell.pause(POLL_INTERVAL);
        }
        undoExpired();
        return anyPending;
    }

    private void inject(InjectedFault fault) throws DrillException {
        session.progress().notice("Injecting a fault: " + fault.title());
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(fault.durationSeconds());
        disturbedUntilNanos = Math.max(disturbedUntilNanos, endNanos);
        if (fault.kind() != Kind.LOSE_SITE) { // The operator must deal with a lost site, not wait for it.
            lastFaultEndNanos = Math.max(lastFaultEndNanos, endNanos);
        }
        String target = fault.target();
        switch (fault.kind()) {
            case KILL_APPLY -> throw new IllegalArgumentException("there is no process to kill");
            case PAUSE -> pauseServer(fault);
            case RESTART -> restart(target, Disks.KEPT, () -> {});
            case WIPE -> restart(target, Disks.LOST, () -> runLabCommand("wipe", target));
            case FULL_DISK -> restart(target, Disks.KEPT, () -> runLabCommand("fill", target));
            case LATE_RETURN -> runLabCommand("start", target, "--no-wait");
            case CREATE_STREAM -> createIdleStream(target);
            case DELETE_STREAM -> session.cluster().request("STREAM.DELETE." + target, "");
            case LOSE_SITE -> loseSite(target);
            case MOVE_LEADERS -> stepDownAllLeaders();
            case EDIT_STREAM -> session.streams().changeReplicas(target);
            case REMOVE_PEER -> removeFollower(target);
        }
        if (KINDS_TO_UNDO.contains(fault.kind()) && fault.durationSeconds() > 0) {
            active.add(new ActiveFault(fault, endNanos));
        }
    }

    /** Undoes the faults whose time is up: frees a full disk, starts a lost site, or kills a server that returned. */
    void undoExpired() throws DrillException {
        for (ActiveFault candidate : List.copyOf(active)) {
            if (System.nanoTime() >= candidate.endNanos()) {
                active.remove(candidate);
                undo(candidate.fault());
                disturbedUntilNanos = Math.max(disturbedUntilNanos, System.nanoTime());
            }
        }
    }

    private void undo(InjectedFault fault) throws DrillException {
        String target = fault.target();
        switch (fault.kind()) {
            case FULL_DISK -> restart(target, Disks.KEPT, () -> runLabCommand("fill", target, "--undo"));
            case LOSE_SITE -> runLabCommand("start", target, "--no-wait");
            case LATE_RETURN -> kill(target, Disks.KEPT, () -> {});
            default -> throw new IllegalArgumentException("nothing to undo for " + fault.kind());
        }
    }

    private void createIdleStream(String name) throws DrillException {
        String request = StreamDraft.streamRequest(RandomDrill.idleStream(name), List.of());
        session.cluster().request("STREAM.CREATE." + name, request);
    }

    private void stepDownAllLeaders() throws DrillException {
        DrillCluster cluster = session.cluster();
        cluster.stepDownMetaLeader();
        drill.streams().forEach(stream -> cluster.request("STREAM.LEADER.STEPDOWN." + stream.name(), ""));
    }

    private void loseSite(String site) throws DrillException {
        siteLost = true;
        ClusterSnapshot before = session.observe();
        List<ServerName> lostServers = session.labServersIn(site);
        runLabCommand("kill", site);
        if (drill.disksWiped()) {
            runLabCommand("wipe", site);
        }
        session.recordServerLoss(before, lostServers, drill.permanentLoss() ? Disks.LOST : Disks.KEPT);
    }

    /** Removes a follower from a stream, provided that two current replicas remain. */
    private void removeFollower(String streamName) throws DrillException {
        DrillCluster cluster = session.cluster();
        for (StreamState stream : session.observe().streams()) {
            ServerName leader = stream.live().leader();
            List<Member> current =
                    stream.members().stream().filter(Member::keepsUp).toList();
            if (stream.name().equals(streamName) && leader != null && current.size() > 2) {
                current.stream()
                        .filter(member -> !member.is(leader))
                        .findFirst()
                        .ifPresent(follower -> cluster.removeStreamPeer(streamName, follower.label()));
            }
        }
    }

    /** What is done to the disk of a server while it is down. */
    private interface DiskAction {
        void run() throws DrillException;
    }

    private void restart(String server, Disks disks, DiskAction whileDown) throws DrillException {
        kill(server, disks, whileDown);
        runLabCommand("start", server, "--no-wait");
    }

    private void kill(String server, Disks disks, DiskAction whileDown) throws DrillException {
        ClusterSnapshot before = session.observe();
        runLabCommand("kill", server);
        whileDown.run();
        session.recordServerLoss(before, List.of(new ServerName(server)), disks);
    }

    /**
     * Runs a {@code lab} command, and retries it while {@code apply} holds the lab's lock. A failure does not fail the
     * drill, because the plan may have removed or stopped the server, or started a stand-in for it.
     */
    private void runLabCommand(String action, String server, String... options) throws DrillException {
        var arguments = new ArrayList<>(List.of("lab", action, server, "--lab", session.labName()));
        arguments.addAll(List.of(options));
        ExitCode[] tolerated =
                EnumSet.complementOf(EnumSet.of(ExitCode.USAGE, ExitCode.BUG)).toArray(ExitCode[]::new);
        CommandResult result;
        int attempts = 0;
        do {
            result = session.shell().run("fault", arguments, tolerated);
            DrillShell.pause(POLL_INTERVAL);
            attempts++;
        } while (result.hasExitCode(ExitCode.REFUSED) && attempts < MAX_LAB_ATTEMPTS);
        if (!result.isSuccess()) {
            session.progress().detail(result.summary());
        }
    }

    /**
     * Sends SIGSTOP to a server. A separate shell sends SIGCONT, so the server resumes even if the drill ends early.
     */
    private void pauseServer(InjectedFault fault) throws DrillException {
        List<LocalServer> named = session.labState().servers().stream()
                .filter(server -> server.name().text().equals(fault.target()))
                .toList();
        for (ProcessHandle process : Processes.findRunning(named).values()) {
            long pid = process.pid();
            String script = "kill -STOP " + pid + "; sleep " + fault.durationSeconds() + "; kill -CONT " + pid;
            try {
                new ProcessBuilder("sh", "-c", script).start();
            } catch (IOException e) {
                throw new DrillException(
                        "Cannot pause server " + Messages.quote(fault.target()) + ": `sh` did not start.");
            }
        }
    }
}
