package io.stretchc.application.drill;

import io.stretchc.application.session.ExitCode;
import io.stretchc.drill.report.AppliedPlan;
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
    private static final int MAX_KILLS = 400;
    private static final long TIMEOUT_MINUTES = 20;
    private static final int MAX_PLAN_BYTES = 64 * 1024 * 1024;

    private final DrillShell shell;
    private final Path planFile;
    final Plan plan;
    private final List<String> arguments;
    private final Supervisor supervisor;
    private final Path log;
    private int kills;
    private int runs;

    /** What a drill does to a run of {@code apply}. */
    interface Supervisor {
        /** Watches a run until it ends by itself or is killed; returns whether it was killed. */
        boolean killIfDue(Process process, DrillApply apply) throws DrillException;
    }

    /** Watches nothing. */
    static final Supervisor NEVER_KILL = (process, apply) -> false;

    /** Kills each run at the first journal line at which none was killed before. */
    static Supervisor killAtEveryStep() {
        var eventsSeen = new HashSet<Object>();
        return (process, apply) -> apply.killAtNextJournalEvent(process, eventsSeen);
    }

    /** Carries out a plan that was just written, as somebody who read it and knows what was lost. */
    DrillApply(DrillSession session, Path planFile, Supervisor supervisor) throws DrillException {
        PlanCodec.Reading.Good reading = readPlan(planFile);
        this.shell = session.shell();
        this.planFile = planFile;
        this.plan = reading.plan();
        this.supervisor = supervisor;
        this.log = planFile.resolveSibling(planFile.getFileName() + ".log");
        this.arguments = new ArrayList<>(List.of("apply", planFile.toString(), "--topology", session.topologyPath()));
        arguments.addAll(List.of("--lab", session.labName(), "--approve", reading.id(), "--no-copy-stores"));
        SiteName lost = plan.scenario().lost();
        if (lost != null) {
            arguments.addAll(List.of("--attest-lost", lost.text(), "--reason", "a drill killed it"));
        }
        if (Files.exists(session.backupDirectory())) {
            arguments.addAll(List.of("--backups", session.backupDirectory().toString()));
        }
    }

    private static PlanCodec.Reading.Good readPlan(Path plan) throws DrillException {
        try (InputStream in = Files.newInputStream(plan)) {
            if (new PlanCodec().read(in, MAX_PLAN_BYTES) instanceof PlanCodec.Reading.Good good) {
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
    DrillShell.CommandResult run(int most, boolean again) throws DrillException {
        while (true) {
            DrillShell.CommandResult result = run(again);
            runs++;
            if (result.exitCode() != ExitCode.STOPPED.number() || runs == most) {
                return result;
            }
            shell.report("apply stopped part-way; running it again: " + result.summary());
        }
    }

    private DrillShell.CommandResult run(boolean again) throws DrillException {
        shell.report("$ " + DrillShell.formatCommand(arguments));
        long startNanos = System.nanoTime();
        while (true) {
            Process process = shell.startProcess(log, List.of(), arguments);
            shell.showProgress(this::readLog, arguments);
            if (kills == MAX_KILLS || !supervisor.killIfDue(process, this)) {
                int exitCode = DrillShell.awaitExit(process, "apply", TIMEOUT_MINUTES);
                var result = new DrillShell.CommandResult(arguments, exitCode, readLog(), "");
                boolean fine = exitCode == 0 || (again && exitCode == ExitCode.REFUSED.number());
                shell.recordStage("apply " + plan.scenario().word(), result, fine, startNanos);
                return result;
            }
            kills++;
            shell.report("apply was killed, kill number " + kills);
        }
    }

    /** What its journal says so far. */
    List<Entry> journal() {
        try (InputStream in =
                Files.newInputStream(planFile.resolveSibling(planFile.getFileName() + ".journal.jsonl"))) {
            return new JournalCodec().read(in) instanceof JournalCodec.Reading.Good good ? good.entries() : List.of();
        } catch (IOException e) {
            return List.of(); // not written yet
        }
    }

    /** When a step was done; empty if it was not. */
    Optional<Instant> completionTime(StepId step) {
        return journal().stream()
                .filter(e -> e instanceof Entry.Done && step.equals(e.step()))
                .map(Entry::at)
                .findFirst();
    }

    /** The run as its journal shows it, after so many tries. */
    AppliedPlan summarize(int tries) {
        return summarize(journal(), plan.scenario().word(), kills, tries);
    }

    /**
     * Reads how long steps took. One that several runs executed counts once, with the time of all of them. The time that the
     * last run added says nothing about others that were killed.
     */
    static AppliedPlan summarize(List<Entry> journal, String scenario, int kills, int tries) {
        var steps = new LinkedHashMap<StepId, AppliedPlan.StepTime>();
        long addedMillis = -1;
        for (Entry entry : journal) {
            if (entry instanceof Entry.Done done) {
                var step = new AppliedPlan.StepTime(done.step().text(), done.millis(), JsonResult.word(done.how()));
                steps.merge(
                        done.step(),
                        step,
                        (x, y) -> new AppliedPlan.StepTime(x.step(), x.millis() + y.millis(), x.completion()));
            } else if (entry instanceof Entry.Finished finished) {
                addedMillis = finished.addedMillis();
            }
        }
        long millis = journal.isEmpty()
                ? 0
                : Duration.between(
                                journal.get(0).at(),
                                journal.get(journal.size() - 1).at())
                        .toMillis();
        return new AppliedPlan(
                scenario, millis, kills == 0 ? addedMillis : -1, kills, tries, List.copyOf(steps.values()));
    }

    /** Kills the process at the first call or result at which it was not killed before; returns whether it did. */
    private boolean killAtNextJournalEvent(Process process, Set<Object> eventsSeen) throws DrillException {
        while (process.isAlive()) {
            if (!eventsSeen.containsAll(journalEvents())) {
                kill(process);
                eventsSeen.addAll(journalEvents());
                return true;
            }
            DrillShell.pause(5);
        }
        return false;
    }

    private List<List<Object>> journalEvents() {
        return journal().stream()
                .filter(e -> e instanceof Entry.Call || e instanceof Entry.Done)
                .map(e -> List.<Object>of(e.getClass(), String.valueOf(e.step())))
                .toList();
    }

    static void kill(Process process) throws DrillException {
        process.destroyForcibly();
        DrillShell.awaitExit(process, "apply", TIMEOUT_MINUTES);
    }

    private String readLog() {
        try {
            return Files.readString(log, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
