package io.stretchc.recovery.mirroring.stages;

import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.run.Recorder;
import io.stretchc.recovery.run.Recorder.RecorderFault;

/**
 * The journal, as the stages and their steps write to it. Since every call is journaled first, it also stops a run that is
 * interrupted. Thread-safe.
 */
public final class StageJournal implements Recorder {
    private final Recorder file;
    private volatile boolean isInterrupted;
    private volatile boolean isOptional;
    private volatile boolean hasGaps;

    public StageJournal(Recorder file) {
        this.file = file;
    }

    @Override
    public void write(Entry entry) throws RecorderFault {
        checkNotInterrupted();
        if (hasGaps && isOptional) {
            return; // A write that has failed may have left a part of its line.
        }
        try {
            file.write(entry);
        } catch (RecorderFault e) {
            hasGaps = true;
            if (!isOptional) {
                throw e;
            }
        }
    }

    void checkNotInterrupted() throws RecorderFault {
        if (isInterrupted && !isOptional) {
            throw new RecorderFault("apply was interrupted");
        }
    }

    void interrupt() {
        isInterrupted = true;
    }

    boolean isInterrupted() {
        return isInterrupted;
    }

    /** From now on, neither a failed write nor an interrupt stops a call: clients need it to write again. */
    void makeOptional() {
        isOptional = true;
    }

    /** Does the same after a write has failed, and attempts no further one. */
    void abandon() {
        hasGaps = true;
        makeOptional();
    }
}
