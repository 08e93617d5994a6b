package io.stretchc.cluster.status.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.SiteName;

/**
 * The status of a site.
 *
 * @param expected the number of regular servers that are declared in the site
 * @param reachable how many of them responded
 * @param standbys the number of arbiters, stand-ins and replacements that responded in the site
 * @param partitioned the number of its servers that accept connections but are not reachable through the cluster
 * @param preferred whether it is the preferred site of the meta leader
 */
public record SiteStatus(
        @JsonProperty("name") SiteName name,
        @JsonProperty("expected") int expected,
        @JsonProperty("answering") int reachable,
        @JsonProperty("reserves") int standbys,
        @JsonProperty("cut_off") int partitioned,
        @JsonProperty("preferred") boolean preferred) {}
