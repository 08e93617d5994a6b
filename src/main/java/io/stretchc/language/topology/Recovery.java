package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The technique by which the meta group is to get its quorum back after the loss of a site. */
public enum Recovery {
    @JsonProperty("auto")
    AUTO,
    @JsonProperty("arbiter")
    ARBITER,
    @JsonProperty("new_servers")
    NEW_SERVERS,
    @JsonProperty("stand_ins")
    STAND_INS,
    @JsonProperty("rescue")
    RESCUE
}
