package io.stretchc.recovery.run;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.recovery.journal.Entry;

/** Appends entries to the journal. Calls on other threads write entries too, so implementations must be thread-safe. */
public interface Recorder {
    /** Writes an entry. When this returns, an entry that announces a call is on disk, with all entries before it. */
    void write(Entry entry) throws RecorderFault;

    /** An entry cannot be written, for example because the disk is full. */
    final class RecorderFault extends StretchcException {
        public RecorderFault(String message) {
            super(Kind.UNREACHABLE, message);
        }
    }
}
