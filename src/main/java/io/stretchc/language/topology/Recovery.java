package io.stretchc.language.topology;

/** The technique by which the meta group is to get its quorum back after the loss of a site. */
public enum Recovery {
    AUTO,
    ARBITER,
    NEW_SERVERS,
    STAND_INS,
    RESCUE
}
