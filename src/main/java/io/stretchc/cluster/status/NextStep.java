package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * A next step.
 *
 * @param text a sentence that says when and why
 * @param command the command line to type; null for a step that a person does elsewhere
 */
public record NextStep(
        @JsonProperty("text") String text,
        @JsonProperty("command") @Nullable String command) {}
