/**
 * Creates the stages of a plan, and predicts what they do to messages and consumers. Start with {@code MirroredPlanner}.
 */
@NullMarked
package io.stretchc.recovery.mirroring.planning;

import org.jspecify.annotations.NullMarked;
