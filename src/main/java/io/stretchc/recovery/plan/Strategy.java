package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import io.stretchc.release.Technique;
import org.jspecify.annotations.Nullable;

/**
 * The approach of a plan.
 *
 * @param technique how the meta group regains its quorum; null if it has one
 * @param reason the explanation for the operator, in sentences
 */
public record Strategy(
        @JsonProperty("technique") @Nullable Technique technique,
        @JsonProperty("reason") @Stored(mayBeEmpty = true) String reason) {}
