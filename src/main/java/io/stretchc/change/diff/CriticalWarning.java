package io.stretchc.change.diff;

import io.stretchc.language.diag.Severity;
import java.util.List;
import java.util.Set;

/** A change that destroys data, loses fault tolerance or cannot be planned. A review fails until it is acknowledged. */
public sealed interface CriticalWarning extends Warning
        permits DataLoss, MirroringChange, ReducedTolerance, RefusedChange {
    /** Returns the harm, in one sentence. */
    String impact();

    /** Returns the cause of the harm, and how to avoid it. */
    String detail();

    /** Returns the readable part of the id with which the finding is acknowledged. */
    String idPrefix();

    /** Returns the values that an acknowledgement covers. If one of them changes, so does the id. */
    List<?> facts();

    /** Returns the keys of a topology whose change is the likely cause. */
    Set<String> causingKeys();

    /** Returns the streams whose declarations may be the cause, each as {@code account/name}. */
    default List<String> streams() {
        return List.of();
    }

    @Override
    default Severity severity() {
        return Severity.ERROR;
    }

    @Override
    default String text() {
        return impact() + " " + detail();
    }
}
