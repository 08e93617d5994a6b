package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.application.session.PlanFile;
import io.stretchc.drill.report.AppliedPlan;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.codec.JournalCodec;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.StepId;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code apply} for one plan in a separate process. To prove that an interruption is harmless, a {@link
 * Supervisor} can kill the process, which is then started again until it exits by itself.
 */
final class DrillApply {
    private static final int MAX_KILLS = 400;
    static final int MAX_PLAN_BYTES = 64 * 1024 * 1024;
    static final Duration EXIT_TIMEOUT = Duration.ofMinutes(20);
    private static final Duration JOURNAL_POLL_INTERVAL = Duration.ofMillis(5);

    static final Supervisor NEVER_KILL = (process, apply) -> false;

    private final DrillShell shell;
    private final Path planFile;
    private final Plan plan;
    private final List<String> arguments;
    private final Supervisor supervisor;
    private final Path log;
    private int kills;

    /** Watches a running {@code apply}, and may disturb it. */
    interface Supervisor {
        /** Blocks until there is nothing left to do to this process. Returns whether it killed the process. */
        boolean killIfDue(Process process, DrillApply apply) throws DrillException;
    }

    /** The start or the completion of a step, as the journal records it. */
    private record JournalEvent(
            Class<? extends Entry> type, @Nullable StepId step) {}

    /** Returns a supervisor that kills {@code apply} once after the start and once after the end of every step. */
    static Supervisor killAtEveryStep() {
        var eventsSeen = new HashSet<JournalEvent>();
        return (process, apply) -> apply.killAtNextJournalEvent(process, eventsSeen);
    }

    /** Prepares to apply a plan with the approval and the attestation that an operator would give. */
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
            arguments.addAll(List.of("--attest-lost", lost.text(), "--reason", "killed by the drill"));
        }
        if (Files.exists(session.backupDirectory())) {
            arguments.addAll(List.of("--backups", session.backupDirectory().toString()));
        }
    }

    /** A plan with stages is known by its first one. Only that can be a failover, whose steps a drill measures. */
    private static PlanCodec.Reading.Good readPlan(Path planFile) throws DrillException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(planFile))) {
            if (StagedPlanCodec.isAtStartOf(in)) {
                StagedPlanCodec.Saved saved = StagedPlanCodec.read(in, MAX_PLAN_BYTES);
                return new PlanCodec.Reading.Good(saved.plan().plans().get(0), saved.id());
            }
            if (new PlanCodec().read(in, MAX_PLAN_BYTES) instanceof PlanCodec.Reading.Good good) {
                return good;
            }
        } catch (IOException e) {
            throw new DrillException("Cannot read the plan " + Messages.quote(planFile) + ".");
        }
        throw new DrillException("The file " + Messages.quote(planFile) + " is not a valid plan.");
    }

    Plan plan() {
        return plan;
    }

    /**
     * Runs {@code apply} until it exits by itself, and starts it again after each kill.
     *
     * @param isExpected tests whether a result other than success is part of the drill
     */
    CommandResult run(Predicate<CommandResult> isExpected) throws DrillException {
        shell.progress().command(DrillShell.formatCommand(arguments));
        long startNanos = System.nanoTime();
        while (true) {
            Process process = shell.startProcess(log, List.of(), arguments);
            shell.progress().showActivity(() -> DrillShell.findCurrentWait(readLog(log)));
            if (kills == MAX_KILLS || !supervisor.killIfDue(process, this)) {
                int exitCode = DrillShell.awaitExit(process, "apply", EXIT_TIMEOUT);
                var result = new CommandResult(arguments, exitCode, readLog(log), "");
                boolean asExpected = result.isSuccess() || isExpected.test(result);
                shell.recordStage("apply " + plan.scenario().word(), result, asExpected, startNanos);
                return result;
            }
            kills++;
            shell.progress().detail("Killed apply (kill " + kills + "); resuming it");
        }
    }

    /** Reads the entries about steps that {@code apply} has written so far. Stages have journals of their own. */
    List<Entry> journal() {
        String prefix = journalOf(planFile).getFileName() + ".stage-";
        try (Stream<Path> files = Files.list(planFile.toAbsolutePath().resolveSibling(""))) {
            List<Entry> ofStages = files.filter(
                            file -> String.valueOf(file.getFileName()).startsWith(prefix))
                    .flatMap(file -> readEntries(file).stream())
                    .sorted(Comparator.comparing(Entry::at))
                    .toList();
            return ofStages.isEmpty() ? readJournal(planFile) : ofStages;
        } catch (IOException e) {
            return List.of();
        }
    }

    static List<Entry> readJournal(Path planFile) {
        return readEntries(journalOf(planFile));
    }

    private static Path journalOf(Path planFile) {
        return Path.of(PlanFile.journalPath(planFile.toString()));
    }

    private static List<Entry> readEntries(Path journalFile) {
        try (InputStream in = Files.newInputStream(journalFile)) {
            return new JournalCodec().read(in) instanceof JournalCodec.Reading.Good good ? good.entries() : List.of();
        } catch (IOException e) {
            return List.of(); // not written yet
        }
    }

    Optional<Instant> completionTime(StepId step) {
        return journal().stream()
                .filter(entry -> entry instanceof Entry.Done && step.equals(entry.step()))
                .map(Entry::at)
                .findFirst();
    }

    AppliedPlan summarize() {
        return summarize(journal(), plan.scenario().word(), kills);
    }

    /**
     * Computes the duration of each step from a journal. A step that several runs executed appears once, with the sum
     * of their times. After a kill the overhead of stretchc is unknown, because only the last run reports its own.
     */
    static AppliedPlan summarize(List<Entry> journal, String scenario, int kills) {
        var steps = new LinkedHashMap<StepId, AppliedPlan.StepTime>();
        long addedMillis = AppliedPlan.UNKNOWN;
        for (Entry entry : journal) {
            if (entry instanceof Entry.Done done) {
                var time = new AppliedPlan.StepTime(done.step().text(), done.millis(), done.how());
                steps.merge(done.step(), time, (earlier, later) -> earlier.plusMillis(later.millis()));
            } else if (entry instanceof Entry.Finished finished && kills == 0) {
                addedMillis = finished.addedMillis();
            }
        }
        return new AppliedPlan(
                scenario, durationOf(journal).toMillis(), addedMillis, kills, List.copyOf(steps.values()));
    }

    private static Duration durationOf(List<Entry> journal) {
        if (journal.isEmpty()) {
            return Duration.ZERO;
        }
        return Duration.between(
                journal.get(0).at(), journal.get(journal.size() - 1).at());
    }

    /** Kills the process as soon as the journal has a new event. Returns false if the process exits first. */
    private boolean killAtNextJournalEvent(Process process, Set<JournalEvent> eventsSeen) throws DrillException {
        while (process.isAlive()) {
            if (!eventsSeen.containsAll(journalEvents())) {
                kill(process);
                eventsSeen.addAll(journalEvents());
                return true;
            }
            DrillShell.pause(JOURNAL_POLL_INTERVAL);
        }
        return false;
    }

    private List<JournalEvent> journalEvents() {
        return journal().stream()
                .filter(entry -> entry instanceof Entry.Call || entry instanceof Entry.Done)
                .map(entry -> new JournalEvent(entry.getClass(), entry.step()))
                .toList();
    }

    static void kill(Process process) throws DrillException {
        process.destroyForcibly();
        DrillShell.awaitExit(process, "apply", EXIT_TIMEOUT);
    }

    static String readLog(Path log) {
        try {
            return Files.readString(log, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
