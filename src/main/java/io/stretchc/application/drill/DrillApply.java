package io.stretchc.application.drill;

import io.stretchc.application.session.ExitCode;
import io.stretchc.drill.report.Applied;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.recovery.codec.JournalCodec;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StepId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * {@code apply} in a process of its own. To prove that an interruption changes nothing, the drill can kill it right after each new {@code call} and {@code done} in its journal and start it again, until it ends by itself.
 */
final class DrillApply {
    private static final int MOST_KILLS = 400;
    private static final long LONGEST_MINUTES = 20;
    private static final int PLAN_LIMIT = 64 * 1024 * 1024;

    private final DrillShell shell;
    private final Path file;
    final Plan plan;
    private final List<String> words;
    private final Watch watch;
    private final Path log;
    private int kills;
    private int runs;

    /** What a drill does to a run of {@code apply}. */
    interface Watch {
        /** Watches a run until it ends by itself or is killed; returns whether it was killed. */
        boolean kills(Process process, DrillApply apply) throws DrillException;
    }

    /** Watches nothing. */
    static final Watch NONE = (process, apply) -> false;

    /** Kills each run at the first journal line at which none was killed before. */
    static Watch everyStep() {
        var seen = new HashSet<Object>();
        return (process, apply) -> apply.killAtNext(process, seen);
    }

    /** Carries out a plan that was just written, as somebody who read it and knows what was lost. */
    DrillApply(DrillSession night, Path file, Watch watch) throws DrillException {
        PlanCodec.Reading.Good made = read(file);
        this.shell = night.shell();
        this.file = file;
        this.plan = made.plan();
        this.watch = watch;
        this.log = file.resolveSibling(file.getFileName() + ".log");
        this.words = new ArrayList<>(List.of("apply", file.toString(), "--topology", night.file()));
        words.addAll(List.of("--lab", night.lab(), "--approve", made.id(), "--no-copy-stores"));
        SiteName lost = plan.scenario().lost();
        if (lost != null) {
            words.addAll(List.of("--attest-lost", lost.text(), "--reason", "a drill killed it"));
        }
        if (Files.exists(night.backups())) {
            words.addAll(List.of("--backups", night.backups().toString()));
        }
    }

    private static PlanCodec.Reading.Good read(Path plan) throws DrillException {
        try (InputStream in = Files.newInputStream(plan)) {
            if (new PlanCodec().read(in, PLAN_LIMIT) instanceof PlanCodec.Reading.Good good) {
                return good;
            }
        } catch (IOException e) {
            throw new DrillException("The plan was just written, but cannot be read.");
        }
        throw new DrillException("The file that was just written is not a plan, or there was nothing to do.");
    }

    /** How often it was started, not counting kills. */
    int runs() {
        return runs;
    }

    /**
     * Runs {@code apply} to its end, and again when it stops part-way.
     *
     * @param most how often it may run
     * @param again whether a refusal is acceptable because the plan can be made again
     */
    DrillShell.Said run(int most, boolean again) throws DrillException {
        while (true) {
            DrillShell.Said said = run(again);
            runs++;
            if (said.exit() != ExitCode.STOPPED.number() || runs == most) {
                return said;
            }
            shell.say("apply stopped part-way; running it again: " + said.last());
        }
    }

    private DrillShell.Said run(boolean again) throws DrillException {
        shell.say("$ " + DrillShell.typed(words));
        long begin = System.nanoTime();
        while (true) {
            Process process = shell.start(log, List.of(), words);
            shell.waits(this::logged, words);
            if (kills == MOST_KILLS || !watch.kills(process, this)) {
                int exit = DrillShell.ended(process, "apply", LONGEST_MINUTES);
                var said = new DrillShell.Said(words, exit, logged(), "");
                boolean fine = exit == 0 || (again && exit == ExitCode.REFUSED.number());
                shell.note("apply " + plan.scenario().word(), said, fine, begin);
                return said;
            }
            kills++;
            shell.say("apply was killed, kill number " + kills);
        }
    }

    /** What its journal says so far. */
    List<Entry> journal() {
        try (InputStream in = Files.newInputStream(file.resolveSibling(file.getFileName() + ".journal.jsonl"))) {
            return new JournalCodec().read(in) instanceof JournalCodec.Reading.Good good ? good.entries() : List.of();
        } catch (IOException e) {
            return List.of(); // not written yet
        }
    }

    /** When a step was done; empty if it was not. */
    Optional<Instant> done(StepId step) {
        return journal().stream()
                .filter(e -> e instanceof Entry.Done && step.equals(e.step()))
                .map(Entry::at)
                .findFirst();
    }

    /** The run as its journal shows it, after so many tries. */
    Applied applied(int tries) {
        return applied(journal(), plan.scenario().word(), kills, tries);
    }

    /**
     * Reads how long steps took. One that several runs executed counts once, with the time of all of them. The time that the
     * last run added says nothing about others that were killed.
     */
    static Applied applied(List<Entry> journal, String scenario, int kills, int tries) {
        var steps = new LinkedHashMap<StepId, Applied.StepTime>();
        long added = -1;
        for (Entry entry : journal) {
            if (entry instanceof Entry.Done done) {
                var step = new Applied.StepTime(done.step().text(), done.millis(), JsonResult.word(done.how()));
                steps.merge(
                        done.step(), step, (x, y) -> new Applied.StepTime(x.step(), x.millis() + y.millis(), x.how()));
            } else if (entry instanceof Entry.Finished finished) {
                added = finished.addedMillis();
            }
        }
        long millis = journal.isEmpty()
                ? 0
                : Duration.between(
                                journal.get(0).at(),
                                journal.get(journal.size() - 1).at())
                        .toMillis();
        return new Applied(scenario, millis, kills == 0 ? added : -1, kills, tries, List.copyOf(steps.values()));
    }

    /** Kills the process at the first call or result at which it was not killed before; returns whether it did. */
    private boolean killAtNext(Process process, Set<Object> seen) throws DrillException {
        while (process.isAlive()) {
            if (!seen.containsAll(moments())) {
                kill(process);
                seen.addAll(moments());
                return true;
            }
            DrillShell.pause(5);
        }
        return false;
    }

    private List<List<Object>> moments() {
        return journal().stream()
                .filter(e -> e instanceof Entry.Call || e instanceof Entry.Done)
                .map(e -> List.<Object>of(e.getClass(), String.valueOf(e.step())))
                .toList();
    }

    static void kill(Process process) throws DrillException {
        process.destroyForcibly();
        DrillShell.ended(process, "apply", LONGEST_MINUTES);
    }

    private String logged() {
        try {
            return Files.readString(log, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
