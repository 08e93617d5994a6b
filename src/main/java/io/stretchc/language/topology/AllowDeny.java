package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/** Subjects that are allowed and denied. */
public record AllowDeny(
        @JsonProperty("allow") List<String> allow,
        @JsonProperty("deny") List<String> deny) {}
