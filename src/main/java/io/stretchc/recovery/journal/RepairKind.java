package io.stretchc.recovery.journal;

import com.fasterxml.jackson.annotation.JsonValue;

/** The name of a repair in the journal. Each defect declares its own, so a journal may have any. */
public record RepairKind(@JsonValue String wireName) {
    @Override
    public String toString() {
        return wireName;
    }
}
