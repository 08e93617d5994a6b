package io.stretchc.application.drill;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.drill.codec.StreamDraft;
import io.stretchc.drill.random.InjectedFault;
import io.stretchc.drill.random.RandomDrill;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.Plan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Lets the troubles of a night strike while {@code apply} runs, each when its share of the plan's steps is done. */
final class FaultInjector implements DrillApply.Supervisor {
    private static final long POLL_MILLIS = 100;
    private static final int MAX_LAB_ATTEMPTS = 50;

    /** A lost server may be removed, stood in for or stopped by the plan at any moment. */
    private static final List<Integer> TOLERATED_EXIT_CODES = List.of(0, 1, 3, 4, 5, 6);

    /** What ends with another change of the lab. */
    private static final List<InjectedFault.Kind> KINDS_TO_UNDO =
            List.of(InjectedFault.Kind.FULL_DISK, InjectedFault.Kind.LATE_RETURN, InjectedFault.Kind.LOSE_SITE);

    private final DrillSession session;
    private final List<InjectedFault> pending;
    private final List<ActiveFault> active = new ArrayList<>();
    private final RandomDrill drill;
    private int planSteps = 1;
    private long lastFaultEndNanos = System.nanoTime();
    private boolean hasLostSite;

    FaultInjector(DrillSession session, RandomDrill drill, boolean wayBack) {
        this.session = session;
        this.drill = drill;
        this.pending = new ArrayList<>(drill.faults().stream()
                .filter(t -> t.inSecondPhase() == wayBack)
                .toList());
    }

    /** Returns whether a site was lost. */
    boolean hasLostSite() {
        return hasLostSite;
    }

    /** A trouble that ends with another change of the lab, and when it does. */
    private record ActiveFault(InjectedFault fault, long endNanos) {}

    /** Counts progress by the steps of this plan. */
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
                    if (fault.kind() == InjectedFault.Kind.KILL_APPLY) {
                        DrillApply.kill(process);
                        return true;
                    }
                    inject(fault);
                }
            }
            undoExpired();
            DrillShell.pause(POLL_MILLIS);
        }
        return false;
    }

    /**
     * Lets those strike whose moment was missed, because the last steps were quick or there was nothing to do, and waits until all of them are over.
     *
     * @return whether there were any
     */
    boolean injectRemaining() throws DrillException {
        boolean anyPending = !pending.isEmpty();
        for (InjectedFault fault : pending) {
            if (fault.kind() != InjectedFault.Kind.KILL_APPLY) {
                inject(fault);
            }
        }
        pending.clear();
        while (System.nanoTime() < lastFaultEndNanos) {
            DrillShell.pause(POLL_MILLIS);
        }
        undoExpired();
        return anyPending;
    }

    private void inject(InjectedFault fault) throws DrillException {
        session.shell().report("trouble: " + fault.title(drill.plannedChange()));
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(fault.durationSeconds());
        lastFaultEndNanos = fault.kind() == InjectedFault.Kind.LOSE_SITE
                ? lastFaultEndNanos
                : Math.max(lastFaultEndNanos, endNanos);
        String target = fault.target();
        switch (fault.kind()) {
            case KILL_APPLY -> throw new IllegalArgumentException("there is no process to kill");
            case PAUSE -> pause(fault);
            case RESTART -> restart(target, false);
            case WIPE -> restart(target, true, "wipe");
            case FULL_DISK -> restart(target, false, "fill");
            case LATE_RETURN -> runLabCommand("start", target, "--no-wait");
            case CREATE_STREAM ->
                session.cluster()
                        .request(
                                "STREAM.CREATE." + target,
                                StreamDraft.streamRequest(RandomDrill.idleStream(target), List.of()));
            case DELETE_STREAM -> session.cluster().request("STREAM.DELETE." + target, "");
            case LOSE_SITE -> loseSite(target);
            case MOVE_LEADERS -> {
                DrillCluster cluster = session.cluster();
                cluster.request("META.LEADER.STEPDOWN", "");
                drill.streams().forEach(s -> cluster.request("STREAM.LEADER.STEPDOWN." + s.name(), ""));
            }
            case EDIT_STREAM -> session.streams().changeReplicas(target);
            case REMOVE_PEER -> removePeer(target);
        }
        if (KINDS_TO_UNDO.contains(fault.kind()) && fault.durationSeconds() > 0) {
            active.add(new ActiveFault(fault, endNanos));
        }
    }

    private void loseSite(String site) throws DrillException {
        hasLostSite = true;
        ClusterSnapshot before = session.observe();
        List<ServerName> lostServers = session.labState().servers().stream()
                .filter(s -> s.role() == Role.SERVER && s.place().equals(site))
                .map(LocalServer::name)
                .toList();
        runLabCommand("kill", site);
        if (drill.disksWiped()) {
            runLabCommand("wipe", site);
        }
        session.recordServerLoss(before, lostServers, drill.permanentLoss());
    }

    /** Removes a replica that does not lead, as long as two others have everything. */
    private void removePeer(String stream) throws DrillException {
        DrillCluster cluster = session.cluster();
        for (StreamState s : session.observe().streams()) {
            List<Member> current = s.members().stream().filter(Member::keepsUp).toList();
            if (s.name().equals(stream) && current.size() > 2) {
                current.stream()
                        .filter(m -> s.now().leader() != null && !m.is(s.now().leader()))
                        .findFirst()
                        .ifPresent(m ->
                                cluster.request("STREAM.PEER.REMOVE." + stream, "{\"peer\":\"" + m.label() + "\"}"));
            }
        }
    }

    /** Kills a server, changes its disk if there is an action for it, and starts it again. */
    private void restart(String server, boolean wiped, String... disk) throws DrillException {
        ClusterSnapshot before = session.observe();
        runLabCommand("kill", server);
        if (disk.length > 0) {
            runLabCommand(disk[0], server, Arrays.copyOfRange(disk, 1, disk.length));
        }
        session.recordServerLoss(before, List.of(new ServerName(server)), wiped);
        runLabCommand("start", server, "--no-wait");
    }

    /** Changes the lab, as soon as {@code apply} does not change it. What it says is no fault: the plan may have removed the server, or stood in for it. */
    private void runLabCommand(String action, String server, String... options) throws DrillException {
        var arguments = new ArrayList<>(List.of("lab", action, server, "--lab", session.labName()));
        arguments.addAll(List.of(options));
        DrillShell.CommandResult result;
        int attempts = 0;
        do {
            result = session.shell().run("trouble", TOLERATED_EXIT_CODES, arguments);
            DrillShell.pause(POLL_MILLIS);
            attempts++;
        } while (result.exitCode() == ExitCode.REFUSED.number() && attempts < MAX_LAB_ATTEMPTS);
        if (result.exitCode() != 0) {
            session.shell().report(result.summary());
        }
    }

    /** Ends the troubles whose time is over: stops lost servers that returned, starts a site again, gives full disks room. */
    void undoExpired() throws DrillException {
        for (ActiveFault expired : List.copyOf(active)) {
            if (System.nanoTime() >= expired.endNanos()) {
                active.remove(expired);
                String target = expired.fault().target();
                switch (expired.fault().kind()) {
                    case FULL_DISK -> restart(target, false, "fill", "--undo");
                    case LOSE_SITE -> runLabCommand("start", target, "--no-wait");
                    default -> {
                        ClusterSnapshot before = session.observe();
                        runLabCommand("kill", target);
                        session.recordServerLoss(before, List.of(new ServerName(target)), false);
                    }
                }
            }
        }
    }

    /** A shell wakes the server up again, so that it does not stay asleep when the drill ends early. */
    private void pause(InjectedFault fault) throws DrillException {
        for (LocalServer server : session.labState().servers()) {
            ProcessHandle process = server.name().text().equals(fault.target())
                    ? Processes.of(List.of(server)).get(server)
                    : null;
            if (process != null) {
                long pid = process.pid();
                String script = "kill -STOP " + pid + "; sleep " + fault.durationSeconds() + "; kill -CONT " + pid;
                try {
                    new ProcessBuilder("sh", "-c", script).start();
                } catch (IOException e) {
                    throw new DrillException("A server cannot be paused: no shell can be started.");
                }
            }
        }
    }
}
