package io.stretchc.language.topology;

/** The declared technique for restoring the meta group's quorum after a site is lost. */
public enum Recovery {
    AUTO,
    ARBITER,
    NEW_SERVERS,
    STAND_INS,
    RESCUE
}
