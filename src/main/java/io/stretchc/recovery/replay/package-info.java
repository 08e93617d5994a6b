/**
 * Publishes the messages that a failback has saved to the primary. {@link io.stretchc.recovery.replay.Replay} is the entry
 * point.
 */
@NullMarked
package io.stretchc.recovery.replay;

import org.jspecify.annotations.NullMarked;
