package io.stretchc.recovery.run.resume;

import io.stretchc.codec.FileLimits;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Stores successor plans in the journal, so that a later run resumes the same plan. */
public final class SuccessorJournal {
    /** Keeps an entry far below the limit for a line of the journal. */
    private static final int MAX_LINES_PER_ENTRY = 2_000;

    private SuccessorJournal() {}

    /** Returns the entries that record a successor. */
    static List<Entry> toEntries(String planFile, String reason, Instant now) {
        List<String> lines = planFile.lines().toList();
        var entries = new ArrayList<Entry>();
        for (int start = 0; start < lines.size(); start += MAX_LINES_PER_ENTRY) {
            int end = Math.min(lines.size(), start + MAX_LINES_PER_ENTRY);
            String text = String.join("\n", lines.subList(start, end)) + "\n";
            entries.add(new Entry.Successor(now, reason, text, /* isContinued= */ end < lines.size()));
        }
        return entries;
    }

    /** Returns the plan that is in effect: the latest successor in the journal, or else the approved plan. */
    public static Plan findCurrentPlan(Plan approved, Progress progress) throws ApplyFailure {
        String text = progress.successorText().orElse(null);
        if (text == null) {
            return approved;
        }
        PlanCodec.Reading reading;
        try {
            reading = new PlanCodec()
                    .read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), FileLimits.MAX_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (reading instanceof PlanCodec.Reading.Good successor) {
            return successor.plan().withLimits(approved.limits());
        }
        throw ApplyFailure.invalid(ApplyFailure.Reason.JOURNAL_INVALID, """
                the successor plan in the journal cannot be read

                Resume the apply with the version of stretchc that started it, or create a new plan.""");
    }
}
