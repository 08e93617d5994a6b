package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * How often an application started during a drill.
 *
 * @param name such as {@code readers}
 * @param failed the starts that the cluster rejected or left unanswered, which is expected during an outage
 * @param longestOutageSeconds the longest time during which some or all starts failed
 */
public record ApplicationResult(
        @JsonProperty("name") String name,
        @JsonProperty("succeeded") long succeeded,
        @JsonProperty("failed") long failed,
        @JsonProperty("longest_outage_seconds") long longestOutageSeconds) {}
