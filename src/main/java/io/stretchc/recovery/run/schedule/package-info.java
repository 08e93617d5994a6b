/**
 * Decides which steps run at the same time. A {@code ParallelGroup} divides consecutive steps into chains, and {@code
 * ChainQueue} says when the next chain may start.
 */
@NullMarked
package io.stretchc.recovery.run.schedule;

import org.jspecify.annotations.NullMarked;
