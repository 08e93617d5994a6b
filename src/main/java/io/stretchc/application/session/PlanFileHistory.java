package io.stretchc.application.session;

import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.InputFile;
import io.stretchc.recovery.codec.JournalCodec;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Preserves a plan that has a journal, and that journal, when a new plan is written to the same file. */
public final class PlanFileHistory {
    private PlanFileHistory() {}

    /** How far the previous plan had got. */
    public enum State {
        /** It was applied. Its journal is renamed, because the new plan may have the same id and is not applied. */
        FINISHED,
        /** It made changes and did not finish. Its journal stays, so that it can still be resumed. */
        UNFINISHED,
        /** It made changes and did not finish, and the new plan is identical: {@code apply} resumes it. */
        UNFINISHED_AND_IDENTICAL,
        /** {@code apply} opened its journal, but made no change. The next {@code apply} renames the journal. */
        NOT_STARTED
    }

    /**
     * The plan that the journal beside a plan file belongs to.
     *
     * @param planFile where the plan is kept; null if it is not kept under another name
     * @param journalFile where its journal is now
     */
    public record PreviousPlan(
            State state, String id, @Nullable String planFile, String journalFile) {}

    /**
     * Prepares a file for being overwritten. Kept files get the time of the first run and the plan's id as a suffix.
     *
     * @param newId the id of the plan that is about to be written
     * @return the previous plan; empty if there is no readable journal, or nothing changes for it
     */
    public static Optional<PreviousPlan> preserve(String planFile, String newId) throws IOException {
        String journal = PlanFile.journalPath(planFile);
        Progress progress = readProgress(Path.of(journal));
        Entry.Opened opened = progress.opened().orElse(null);
        if (opened == null) {
            return Optional.empty();
        }
        String id = opened.plan();
        String suffix = "." + PlanFile.runName(opened.at(), id);
        if (progress.finished().isPresent()) {
            String keptPlan = keepPlan(planFile, id, suffix);
            AtomicFile.replace(Path.of(journal), Path.of(journal + suffix));
            return Optional.of(new PreviousPlan(State.FINISHED, id, keptPlan, journal + suffix));
        }
        boolean isIdentical = id.equals(newId);
        if (!progress.hasAnyCall()) {
            return isIdentical ? Optional.empty() : Optional.of(new PreviousPlan(State.NOT_STARTED, id, null, journal));
        }
        return Optional.of(
                isIdentical
                        ? new PreviousPlan(State.UNFINISHED_AND_IDENTICAL, id, null, journal)
                        : new PreviousPlan(State.UNFINISHED, id, keepPlan(planFile, id, suffix), journal));
    }

    /** Returns whether the file still holds the plan that the journal beside it belongs to. */
    public static boolean holdsPlanOfJournal(String planFile) throws IOException {
        Optional<String> id =
                readProgress(Path.of(PlanFile.journalPath(planFile))).opened().map(Entry.Opened::plan);
        return id.isPresent() && id.equals(PlanFile.findId(Path.of(planFile)));
    }

    /** Copies the file only if it still holds that plan, so that a second overwrite does not replace the first copy. */
    private static @Nullable String keepPlan(String planFile, String id, String suffix) throws IOException {
        Path kept = Path.of(planFile + suffix);
        if (PlanFile.findId(Path.of(planFile)).filter(id::equals).isPresent()) {
            Files.copy(Path.of(planFile), kept, StandardCopyOption.REPLACE_EXISTING);
        }
        return Files.isRegularFile(kept) ? planFile + suffix : null;
    }

    private static Progress readProgress(Path journal) throws IOException {
        if (!Files.isRegularFile(journal)) {
            return new Progress();
        }
        try (InputStream in = InputFile.open(journal)) {
            return new JournalCodec().read(in) instanceof JournalCodec.Reading.Good good
                    ? Progress.of(good.entries())
                    : new Progress();
        }
    }
}
