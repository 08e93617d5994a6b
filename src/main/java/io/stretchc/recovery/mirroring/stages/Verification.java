package io.stretchc.recovery.mirroring.stages;

import io.stretchc.recovery.mirroring.state.MirroredState;
import java.util.List;

/**
 * The result of the check with which a plan for mirrored clusters ends.
 *
 * @param state the sites as they were last seen
 * @param violations a sentence for each check that has failed, or that no observation could confirm
 */
public record Verification(MirroredState state, List<String> violations) {}
