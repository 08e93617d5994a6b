/**
 * The calls that perform actions. {@code ActionCalls} maps each action to its JetStream request or driver operation.
 * Creating a call has no effect.
 */
@NullMarked
package io.stretchc.recovery.run.calls;

import org.jspecify.annotations.NullMarked;
