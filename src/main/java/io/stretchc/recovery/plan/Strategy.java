package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Key;
import io.stretchc.release.Technique;
import org.jspecify.annotations.Nullable;

/**
 * The way in which the meta group gets its quorum.
 *
 * @param technique the technique; null when no quorum needs to be restored
 * @param reason the reason for the choice, in sentences
 */
public record Strategy(
        @JsonProperty("technique") @Nullable Technique technique,
        @JsonProperty("reason") @Key(mayBeEmpty = true) String reason) {}
