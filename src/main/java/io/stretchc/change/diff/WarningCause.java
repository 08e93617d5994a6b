package io.stretchc.change.diff;

import io.stretchc.change.diff.Warning.Kind;
import io.stretchc.language.diag.Severity;

/** What a {@link Warning} is about, with the values from which its text is derived. */
public sealed interface WarningCause
        permits CriticalCause, FileCause, IncompleteComparison, LimitCause, MembershipCause, RouteCause, SettingCause {
    Kind kind();

    /** Returns what happens, and what to do about it. */
    String describe();

    default Severity severity() {
        return Severity.WARNING;
    }
}
