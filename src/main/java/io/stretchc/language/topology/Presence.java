package io.stretchc.language.topology;

/** Whether a declared stream or consumer must exist. */
public enum Presence {
    PRESENT,
    /** A plan deletes it. */
    ABSENT
}
