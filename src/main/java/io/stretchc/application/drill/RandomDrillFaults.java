package io.stretchc.application.drill;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.drill.codec.StreamDraft;
import io.stretchc.drill.random.RandomDrill;
import io.stretchc.drill.random.Trouble;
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
final class RandomDrillFaults implements DrillApply.Watch {
    private static final long LOOK_MILLIS = 100;
    private static final int MOST_TRIES = 50;

    /** A lost server may be removed, stood in for or stopped by the plan at any moment. */
    private static final List<Integer> ANY = List.of(0, 1, 3, 4, 5, 6);

    /** What ends with another change of the lab. */
    private static final List<Trouble.Kind> ENDING =
            List.of(Trouble.Kind.FULL_DISK, Trouble.Kind.LATE_RETURN, Trouble.Kind.LOSE_SITE);

    private final DrillSession night;
    private final List<Trouble> left;
    private final List<Lasting> lasting = new ArrayList<>();
    private final RandomDrill chosen;
    private int steps = 1;
    private long over = System.nanoTime();
    private boolean siteLost;

    RandomDrillFaults(DrillSession night, RandomDrill chosen, boolean wayBack) {
        this.night = night;
        this.chosen = chosen;
        this.left = new ArrayList<>(
                chosen.troubles().stream().filter(t -> t.wayBack() == wayBack).toList());
    }

    /** Returns whether a site was lost. */
    boolean siteLost() {
        return siteLost;
    }

    /** A trouble that ends with another change of the lab, and when it does. */
    private record Lasting(Trouble trouble, long end) {}

    /** Counts progress by the steps of this plan. */
    void during(Plan plan) {
        steps = Math.max(1, plan.steps().size());
    }

    @Override
    public boolean kills(Process process, DrillApply apply) throws DrillException {
        while (process.isAlive() && !(left.isEmpty() && lasting.isEmpty())) {
            long done = apply.journal().stream()
                    .filter(Entry.Done.class::isInstance)
                    .map(Entry::step)
                    .distinct()
                    .count();
            for (Trouble trouble : List.copyOf(left)) {
                if (done * 100 >= (long) trouble.percent() * steps) {
                    left.remove(trouble);
                    if (trouble.kind() == Trouble.Kind.KILL_APPLY) {
                        DrillApply.kill(process);
                        return true;
                    }
                    strike(trouble);
                }
            }
            endLasting();
            DrillShell.pause(LOOK_MILLIS);
        }
        return false;
    }

    /**
     * Lets those strike whose moment was missed, because the last steps were quick or there was nothing to do, and waits until all of them are over.
     *
     * @return whether there were any
     */
    boolean strikeTheRest() throws DrillException {
        boolean any = !left.isEmpty();
        for (Trouble trouble : left) {
            if (trouble.kind() != Trouble.Kind.KILL_APPLY) {
                strike(trouble);
            }
        }
        left.clear();
        while (System.nanoTime() < over) {
            DrillShell.pause(LOOK_MILLIS);
        }
        endLasting();
        return any;
    }

    private void strike(Trouble trouble) throws DrillException {
        night.shell().say("trouble: " + trouble.title(chosen.planned()));
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(trouble.seconds());
        over = trouble.kind() == Trouble.Kind.LOSE_SITE ? over : Math.max(over, end);
        String target = trouble.target();
        switch (trouble.kind()) {
            case KILL_APPLY -> throw new IllegalArgumentException("there is no process to kill");
            case PAUSE -> pause(trouble);
            case RESTART -> restart(target, false);
            case WIPE -> restart(target, true, "wipe");
            case FULL_DISK -> restart(target, false, "fill");
            case LATE_RETURN -> lab("start", target, "--no-wait");
            case CREATE_STREAM ->
                night.cluster()
                        .ask("STREAM.CREATE." + target, StreamDraft.request(RandomDrill.idle(target), List.of()));
            case DELETE_STREAM -> night.cluster().ask("STREAM.DELETE." + target, "");
            case LOSE_SITE -> loseSite(target);
            case MOVE_LEADERS -> {
                DrillCluster cluster = night.cluster();
                cluster.ask("META.LEADER.STEPDOWN", "");
                chosen.streams().forEach(s -> cluster.ask("STREAM.LEADER.STEPDOWN." + s.name(), ""));
            }
            case EDIT_STREAM -> night.streams().edit(target);
            case REMOVE_PEER -> removePeer(target);
        }
        if (ENDING.contains(trouble.kind()) && trouble.seconds() > 0) {
            lasting.add(new Lasting(trouble, end));
        }
    }

    private void loseSite(String site) throws DrillException {
        siteLost = true;
        ClusterSnapshot before = night.look();
        List<ServerName> gone = night.state().servers().stream()
                .filter(s -> s.role() == Role.SERVER && s.place().equals(site))
                .map(LocalServer::name)
                .toList();
        lab("kill", site);
        if (chosen.wiped()) {
            lab("wipe", site);
        }
        night.lost(before, gone, chosen.forGood());
    }

    /** Removes a replica that does not lead, as long as two others have everything. */
    private void removePeer(String stream) throws DrillException {
        DrillCluster cluster = night.cluster();
        for (StreamState s : night.look().streams()) {
            List<Member> whole = s.members().stream().filter(Member::keepsUp).toList();
            if (s.name().equals(stream) && whole.size() > 2) {
                whole.stream()
                        .filter(m -> s.now().leader() != null && !m.is(s.now().leader()))
                        .findFirst()
                        .ifPresent(
                                m -> cluster.ask("STREAM.PEER.REMOVE." + stream, "{\"peer\":\"" + m.label() + "\"}"));
            }
        }
    }

    /** Kills a server, changes its disk if there is an action for it, and starts it again. */
    private void restart(String server, boolean wiped, String... disk) throws DrillException {
        ClusterSnapshot before = night.look();
        lab("kill", server);
        if (disk.length > 0) {
            lab(disk[0], server, Arrays.copyOfRange(disk, 1, disk.length));
        }
        night.lost(before, List.of(new ServerName(server)), wiped);
        lab("start", server, "--no-wait");
    }

    /** Changes the lab, as soon as {@code apply} does not change it. What it says is no fault: the plan may have removed the server, or stood in for it. */
    private void lab(String action, String server, String... options) throws DrillException {
        var words = new ArrayList<>(List.of("lab", action, server, "--lab", night.lab()));
        words.addAll(List.of(options));
        DrillShell.Said said;
        int tries = 0;
        do {
            said = night.shell().run("trouble", ANY, words);
            DrillShell.pause(LOOK_MILLIS);
            tries++;
        } while (said.exit() == ExitCode.REFUSED.number() && tries < MOST_TRIES);
        if (said.exit() != 0) {
            night.shell().say(said.last());
        }
    }

    /** Ends the troubles whose time is over: stops lost servers that returned, starts a site again, gives full disks room. */
    void endLasting() throws DrillException {
        for (Lasting one : List.copyOf(lasting)) {
            if (System.nanoTime() >= one.end()) {
                lasting.remove(one);
                String target = one.trouble().target();
                switch (one.trouble().kind()) {
                    case FULL_DISK -> restart(target, false, "fill", "--undo");
                    case LOSE_SITE -> lab("start", target, "--no-wait");
                    default -> {
                        ClusterSnapshot before = night.look();
                        lab("kill", target);
                        night.lost(before, List.of(new ServerName(target)), false);
                    }
                }
            }
        }
    }

    /** A shell wakes the server up again, so that it does not stay asleep when the drill ends early. */
    private void pause(Trouble trouble) throws DrillException {
        for (LocalServer server : night.state().servers()) {
            ProcessHandle process = server.name().text().equals(trouble.target())
                    ? Processes.of(List.of(server)).get(server)
                    : null;
            if (process != null) {
                long pid = process.pid();
                String script = "kill -STOP " + pid + "; sleep " + trouble.seconds() + "; kill -CONT " + pid;
                try {
                    new ProcessBuilder("sh", "-c", script).start();
                } catch (IOException e) {
                    throw new DrillException("A server cannot be paused: no shell can be started.");
                }
            }
        }
    }
}
