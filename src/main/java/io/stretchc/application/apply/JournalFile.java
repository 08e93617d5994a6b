package io.stretchc.application.apply;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.PlanFile;
import io.stretchc.compiler.files.AppendOnly;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.InputFile;
import io.stretchc.recovery.codec.JournalCodec;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StepId;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The journal of a plan on disk: the entries of earlier runs, and those that this run adds. */
public final class JournalFile implements AutoCloseable {
    /** What to do before anything was done. */
    static final String NOTHING_DONE = " Nothing was done. Check the free space and the permissions, or name another"
            + " journal with `--journal`.";

    private static final JournalCodec.Reading.Good NEW = new JournalCodec.Reading.Good(List.of(), 0, "");

    private final JournalCodec codec = new JournalCodec();
    final String name;
    private final @Nullable AppendOnly file;
    final Progress progress;
    private int entries;
    private String last;
    private boolean over;

    private JournalFile(String name, @Nullable AppendOnly file, JournalCodec.Reading.Good before) {
        this.name = name;
        this.file = file;
        this.progress = Progress.of(before.entries());
        this.entries = before.entries().size();
        this.last = before.last();
    }

    /** The default place of a plan's journal. */
    static String name(String plan) {
        return plan + ".journal.jsonl";
    }

    /**
     * Sets aside a plan that was applied to its end, and its journal, since a new plan is written to its file. The new one
     * may have the same id: the second loss of a site looks like the first.
     */
    public static void renew(String plan, PrintWriter notes) throws IOException {
        Path path = Path.of(name(plan));
        Optional<Progress> applied = earlier(path).filter(p -> p.finished().isPresent());
        if (applied.isPresent()) {
            setAside(path, name(plan), applied.get(), notes);
            if (Files.isRegularFile(Path.of(plan))) {
                String kept = plan + "." + suffix(applied.get());
                Files.copy(Path.of(plan), Path.of(kept), StandardCopyOption.REPLACE_EXISTING);
                notes.println("The plan that was applied from this file is kept as `" + Messages.sentence(kept) + "`.");
            }
        }
    }

    /** Where the topology of a plan is kept while it is carried out. */
    public static Path topologyOf(String plan) {
        return Path.of(plan + ".topology.yaml");
    }

    /** Returns whether a plan in this file was begun and is not at its end. */
    public static boolean begun(String plan) throws IOException {
        return earlier(Path.of(name(plan)))
                .filter(p -> p.anyCalled() && p.finished().isEmpty())
                .isPresent();
    }

    /** The states of a plan's steps, according to this journal of it. One that cannot be used ends the command. */
    public static SortedMap<StepId, StepState> states(String name, PlanCodec.Reading.Good plan) {
        String fault;
        try {
            JournalCodec.Reading reading = read(InputFile.path(name));
            if (reading instanceof JournalCodec.Reading.Good good && isOf(good, plan.id())) {
                Progress progress = Progress.of(good.entries());
                var states = new TreeMap<StepId, StepState>();
                plan.plan().steps().forEach(s -> states.put(s.id(), progress.state(s.id())));
                return states;
            }
            fault = reading instanceof JournalCodec.Reading.Bad bad
                    ? "cannot be shown. " + bad.reason()
                    : "does not belong to this plan.";
        } catch (IOException e) {
            fault = "cannot be read: " + e.getMessage() + ".";
        }
        throw new CommandExitException(ExitCode.INVALID, "the journal " + Messages.of(name) + " " + fault);
    }

    private static Optional<Progress> earlier(Path path) throws IOException {
        return Files.isRegularFile(path) && read(path) instanceof JournalCodec.Reading.Good good
                ? Optional.of(Progress.of(good.entries()))
                : Optional.empty();
    }

    /** Opens the journal; a dry run only reads it. The journal of another plan is set aside, and {@code notes} say so. */
    static JournalFile open(ApplyOptions options, String plan, PrintWriter notes) throws ApplyFailure, RecorderFault {
        String name = options.journal() == null ? name(options.file()) : options.journal();
        try {
            Path path = Path.of(name);
            if (Files.exists(path) && !Files.isRegularFile(path)) {
                throw ApplyFailure.invalid("""
                        The journal `%s` cannot be used: it is not a file. Nothing was done. Name another with
                        `--journal`.""", name);
            }
            if (options.dryRun()) {
                JournalCodec.Reading.Good good = Files.exists(path) ? entries(name, read(path)) : NEW;
                return new JournalFile(name, null, isOf(good, plan) ? good : NEW);
            }
            AppendOnly file = lock(path, name);
            boolean done = false;
            try {
                JournalCodec.Reading.Good good = entries(name, new JournalCodec().read(file.content()));
                if (!isOf(good, plan)) {
                    setAside(path, name, Progress.of(good.entries()), notes);
                    file.close();
                    file = lock(path, name);
                    good = entries(name, new JournalCodec().read(file.content()));
                }
                file.truncate(good.bytes());
                done = true;
                return new JournalFile(name, file, good);
            } finally {
                if (!done) {
                    file.close();
                }
            }
        } catch (IOException | InvalidPathException e) {
            throw new RecorderFault("The journal " + Messages.of(name) + " cannot be used: "
                    + Messages.sentence(String.valueOf(e.getMessage()))
                    + "." + NOTHING_DONE);
        }
    }

    private static AppendOnly lock(Path path, String name) throws IOException, ApplyFailure {
        return AppendOnly.open(path).orElseThrow(() -> ApplyFailure.refused("""
                        Another apply is using the journal `%s` now. Let it finish, or end it. If it was suspended with
                        Ctrl-Z, `fg` continues it.""", name));
    }

    /** A journal without entries is of any plan. */
    private static boolean isOf(JournalCodec.Reading.Good journal, String plan) {
        return Progress.of(journal.entries())
                .opened()
                .map(o -> o.plan().equals(plan))
                .orElse(true);
    }

    /** Renames the journal of a plan that no apply is carrying out. */
    private static void setAside(Path path, String name, Progress progress, PrintWriter notes) throws IOException {
        String aside = name + "." + suffix(progress);
        AtomicFile.replace(path, Path.of(aside));
        if (progress.finished().isEmpty()) {
            notes.println("An earlier plan with this file name was not applied to its end. Its journal is now `"
                    + Messages.sentence(aside) + "`.");
        }
    }

    /** The end of the name of a file that is set aside: when its plan was applied, and the plan's id. */
    private static String suffix(Progress progress) {
        return progress.opened().map(o -> PlanFile.dated(o.at(), o.plan())).orElseThrow();
    }

    private static JournalCodec.Reading read(Path path) throws IOException {
        try (InputStream in = InputFile.open(path)) {
            return new JournalCodec().read(in);
        }
    }

    private static JournalCodec.Reading.Good entries(String name, JournalCodec.Reading reading) throws ApplyFailure {
        if (reading instanceof JournalCodec.Reading.Bad bad) {
            throw ApplyFailure.invalid("The journal `%s` cannot be used. %s %s", name, bad.reason(), bad.wayOut());
        }
        return (JournalCodec.Reading.Good) reading;
    }

    synchronized void write(Entry entry) throws RecorderFault {
        if (file == null) {
            throw new IllegalStateException("a dry run writes nothing");
        }
        if (over) {
            throw new RecorderFault("Interrupted.");
        }
        try {
            String line = codec.line(entries + 1, last, entry);
            file.append(line, !tells(entry));
            entries++;
            last = line;
        } catch (IOException e) {
            throw new RecorderFault("The journal " + Messages.of(name) + " cannot be written: "
                    + Messages.sentence(String.valueOf(e.getMessage())) + ".");
        }
        if (entry.step() == null && !(entry instanceof Entry.Finished)) {
            progress.add(entry); // the engine adds what it writes itself
        }
    }

    /**
     * Entries that only report what happened: no call follows from them, and a run that does not find them looks again. They reach the disk together with the next entry that announces a call.
     */
    private static boolean tells(Entry entry) {
        return entry instanceof Entry.Begin
                || entry instanceof Entry.Reply
                || entry instanceof Entry.RepairReply
                || entry instanceof Entry.Done;
    }

    /** Writes the last entry of a run that stops, if possible; no entry is written after it. */
    synchronized void close(Entry.Stopped entry) {
        try {
            write(entry);
        } catch (RecorderFault e) {
            // the run stops in any case, and reports why
        }
        over = true;
    }

    @Override
    public void close() throws RecorderFault {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            throw new RecorderFault("The journal " + Messages.of(name) + " cannot be closed.");
        }
    }
}
