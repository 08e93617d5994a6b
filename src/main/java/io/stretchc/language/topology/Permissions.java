package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The subjects that a user may publish and subscribe to. */
public record Permissions(
        @JsonProperty("publish") AllowDeny publish,
        @JsonProperty("subscribe") AllowDeny subscribe,
        @JsonProperty("allow_responses") boolean allowResponses) {}
