package io.stretchc.application.apply;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.PlanFile;
import io.stretchc.codec.FileLimits;
import io.stretchc.compiler.files.AppendOnlyFile;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.codec.JournalCodec;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StepId;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The journal of a plan on disk: the entries of earlier runs, and those that this run adds. */
public final class JournalFile implements AutoCloseable {
    /** The remedy for a journal that fails before the run has changed anything. */
    static final String NOTHING_DONE = "\n\nNo changes were made. Check the free space and the permissions, or pass"
            + " another file with `--journal`.";

    private static final JournalCodec.Reading.Good EMPTY_JOURNAL = new JournalCodec.Reading.Good(List.of(), 0, "");

    private final JournalCodec codec = new JournalCodec();
    public final String name;
    private final @Nullable AppendOnlyFile file;
    public final Progress progress;
    private int entries;
    /** The last line, which the checksum of the next line covers. */
    private String lastLine;

    private boolean isClosed;

    private JournalFile(String name, @Nullable AppendOnlyFile file, JournalCodec.Reading.Good before) {
        this.name = name;
        this.file = file;
        this.progress = Progress.of(before.entries());
        this.entries = before.entries().size();
        this.lastLine = before.last();
    }

    /** Returns the journal of a plan that has not begun, to which nothing can be written. */
    static JournalFile empty(String name) {
        return new JournalFile(name, null, EMPTY_JOURNAL);
    }

    /** Returns where a copy of the topology is kept while the plan is being applied. */
    public static Path topologyCopyPath(String plan) {
        return Path.of(plan + ".topology.yaml");
    }

    /** Returns whether the plan in this file has begun and is not finished. */
    public static boolean isInProgress(String plan) throws IOException {
        return readProgress(Path.of(PlanFile.journalPath(plan)))
                .filter(p -> p.hasAnyCall() && p.finished().isEmpty())
                .isPresent();
    }

    /** Reads the state of each step from a journal. An unusable journal ends the command. */
    public static SortedMap<StepId, StepState> readStepStates(String name, PlanCodec.Reading.Good plan) {
        Progress progress = readProgress(name, plan.id());
        var states = new TreeMap<StepId, StepState>();
        plan.plan().steps().forEach(s -> states.put(s.id(), progress.stateInApprovedPlan(s.id())));
        return states;
    }

    /** Reads the journal of the plan with this id. An unusable journal ends the command. */
    public static Progress readProgress(String name, String planId) {
        String problem;
        try {
            JournalCodec.Reading reading = read(InputFile.path(name));
            if (reading instanceof JournalCodec.Reading.Good journal && belongsTo(journal, planId)) {
                return Progress.of(journal.entries());
            }
            problem = reading instanceof JournalCodec.Reading.Bad bad
                    ? "is invalid\n\n" + bad.reason()
                    : "belongs to another plan";
        } catch (IOException e) {
            problem = "cannot be read: " + e.getMessage();
        }
        throw new CommandExitException(ExitCode.INVALID, "the journal " + Messages.quote(name) + " " + problem);
    }

    static Optional<Progress> readProgress(Path path) throws IOException {
        return Files.isRegularFile(path) && read(path) instanceof JournalCodec.Reading.Good journal
                ? Optional.of(Progress.of(journal.entries()))
                : Optional.empty();
    }

    /** Opens and locks the journal; a dry run only reads it. The journal of another plan is archived first. */
    public static JournalFile open(ApplyOptions options, String plan, PrintWriter notes)
            throws ApplyFailure, RecorderFault {
        String name = options.journal() == null ? PlanFile.journalPath(options.file()) : options.journal();
        try {
            Path path = Path.of(name);
            if (Files.exists(path) && !Files.isRegularFile(path)) {
                throw ApplyFailure.invalid(Reason.JOURNAL_NOT_A_FILE, """
                    the journal `%s` is not a regular file

                    No changes were made. Pass another file with `--journal`.""", name);
            }
            if (options.dryRun()) {
                JournalCodec.Reading.Good journal = Files.exists(path) ? requireValid(name, read(path)) : EMPTY_JOURNAL;
                return new JournalFile(name, null, belongsTo(journal, plan) ? journal : EMPTY_JOURNAL);
            }
            AppendOnlyFile file = lock(path, name);
            boolean opened = false;
            try {
                JournalCodec.Reading.Good journal = requireValid(name, new JournalCodec().read(file.readFromStart()));
                if (!belongsTo(journal, plan)) {
                    archive(path, name, Progress.of(journal.entries()), notes);
                    file.close();
                    file = lock(path, name);
                    journal = requireValid(name, new JournalCodec().read(file.readFromStart()));
                }
                file.truncate(journal.bytes());
                opened = true;
                return new JournalFile(name, file, journal);
            } finally {
                if (!opened) {
                    file.close();
                }
            }
        } catch (IOException | InvalidPathException e) {
            throw new RecorderFault("cannot open the journal " + Messages.quote(name) + ": "
                    + Messages.sanitizeSentence(String.valueOf(e.getMessage())) + NOTHING_DONE);
        }
    }

    private static AppendOnlyFile lock(Path path, String name) throws IOException, ApplyFailure {
        return AppendOnlyFile.open(path).orElseThrow(() -> ApplyFailure.refused(Reason.JOURNAL_IN_USE, """
                    another apply is using the journal `%s`

                    Wait until it has finished, or stop it. If it was suspended with Ctrl-Z, resume it with `fg`.""", name));
    }

    /** A journal without entries belongs to any plan. */
    private static boolean belongsTo(JournalCodec.Reading.Good journal, String plan) {
        return Progress.of(journal.entries())
                .opened()
                .map(o -> o.plan().equals(plan))
                .orElse(true);
    }

    /** Renames the journal of a plan that is not being applied. */
    private static void archive(Path path, String name, Progress progress, PrintWriter notes) throws IOException {
        String archivedName = name + "." + archiveSuffix(progress);
        AtomicFile.replace(path, Path.of(archivedName));
        if (progress.finished().isEmpty()) {
            notes.println(
                    "Warning: an earlier plan with this file name was only partly applied. Its journal was moved to `"
                            + Messages.sanitizeSentence(archivedName) + "`.");
        }
    }

    /** Returns the suffix of an archived file: when its plan was applied, and the plan's id. */
    private static String archiveSuffix(Progress progress) {
        return progress.opened().map(o -> PlanFile.runName(o.at(), o.plan())).orElseThrow();
    }

    private static JournalCodec.Reading read(Path path) throws IOException {
        try (InputStream in = InputFile.open(path, FileLimits.MAX_BYTES)) {
            return new JournalCodec().read(in);
        }
    }

    private static JournalCodec.Reading.Good requireValid(String name, JournalCodec.Reading reading)
            throws ApplyFailure {
        if (reading instanceof JournalCodec.Reading.Bad bad) {
            throw ApplyFailure.invalid(
                    Reason.JOURNAL_INVALID,
                    "the journal `%s` is invalid\n\n%s\n\n%s",
                    name,
                    bad.reason(),
                    bad.remedy());
        }
        return (JournalCodec.Reading.Good) reading;
    }

    public synchronized void write(Entry entry) throws RecorderFault {
        if (file == null) {
            throw new IllegalStateException("a dry run writes nothing");
        }
        if (isClosed) {
            throw new RecorderFault("apply was interrupted");
        }
        try {
            String line = codec.line(entries + 1, lastLine, entry);
            if (isInformational(entry)) {
                file.append(line);
            } else {
                file.appendAndSync(line);
            }
            entries++;
            lastLine = line;
        } catch (IOException e) {
            throw new RecorderFault("cannot write the journal " + Messages.quote(name) + ": "
                    + Messages.sanitizeSentence(String.valueOf(e.getMessage())));
        }
        if (entry.step() == null && !isAddedByEngine(entry)) {
            progress.add(entry);
        }
    }

    /** The engine adds these entries to the progress itself, like those about a step. */
    private static boolean isAddedByEngine(Entry entry) {
        return entry instanceof Entry.Finished
                || entry instanceof Entry.Successor
                || entry instanceof Entry.StreamAbandoned;
    }

    /**
     * These entries announce no call, and a run that misses them observes the cluster again. So they need no sync of
     * their own, and reach the disk with the next entry that does.
     */
    private static boolean isInformational(Entry entry) {
        return entry instanceof Entry.Begin
                || entry instanceof Entry.Reply
                || entry instanceof Entry.RepairReply
                || entry instanceof Entry.Done;
    }

    /** Writes the last entry of a run that stops, if possible; no entry is written after it. */
    public synchronized void closeWith(Entry.Stopped entry) {
        try {
            write(entry);
        } catch (RecorderFault e) {
            // the run stops in any case, and reports why
        }
        isClosed = true;
    }

    @Override
    public void close() throws RecorderFault {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            throw new RecorderFault("cannot close the journal " + Messages.quote(name));
        }
    }
}
