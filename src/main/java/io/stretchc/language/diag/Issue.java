package io.stretchc.language.diag;

/**
 * What a check has found, whether in a file, a cluster, a host or a plan. Each implementation adds the typed values on
 * which programs decide; this is the part that is shown to the operator.
 */
public interface Issue {
    Severity severity();

    /** Returns what is affected, as it is displayed; empty if that is the whole cluster, change or plan. */
    default String subject() {
        return "";
    }

    /** Returns the impact and the cause, in sentences with names in backticks. */
    String text();

    /** Returns what to do; empty if there is nothing to do, or if the text says it. */
    default String remedy() {
        return "";
    }

    /** Returns the text after its subject, as an item of a list. */
    default String describe() {
        return subject().isEmpty() ? text() : subject() + ": " + text();
    }
}
