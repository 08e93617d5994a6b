package io.stretchc.recovery.run;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.recovery.journal.Entry;

/** Writes entries of the journal. */
public interface Recorder {
    /** Writes an entry. When this returns, an entry that announces a call is on disk, with all entries before it. */
    void write(Entry entry) throws RecorderFault;

    /** An entry cannot be written, for example because the disk is full. The message is a sentence that says what to do. */
    final class RecorderFault extends StretchcException {
        /** Creates a fault. */
        public RecorderFault(String message) {
            super(Kind.UNREACHABLE, message);
        }
    }
}
