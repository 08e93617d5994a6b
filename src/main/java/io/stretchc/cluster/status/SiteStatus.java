package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.SiteName;

/**
 * A site.
 *
 * @param expected number of servers that the topology has in the site
 * @param answering number of these servers that answer
 * @param reserves number of arbiters, stand-ins and replacements that answer in the site
 * @param cutOff number of servers of the site that accept connections but are not reachable through the cluster
 * @param preferred whether the meta leader belongs here while everything is healthy
 */
public record SiteStatus(
        @JsonProperty("name") SiteName name,
        @JsonProperty("expected") int expected,
        @JsonProperty("answering") int answering,
        @JsonProperty("reserves") int reserves,
        @JsonProperty("cut_off") int cutOff,
        @JsonProperty("preferred") boolean preferred) {
    /** Returns whether the site is alive but cut off: no server answers, but some accept connections. */
    public boolean apart() {
        return silent() && cutOff > 0;
    }

    /** Returns whether no server of the site answers: it is lost or cut off, which looks the same from outside. */
    public boolean silent() {
        return expected > 0 && answering == 0;
    }
}
