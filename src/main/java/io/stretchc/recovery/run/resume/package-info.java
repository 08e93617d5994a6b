/**
 * Continues a plan that cannot simply go on. {@code ReplanningEngine} plans and applies successors when the cluster has
 * changed, and {@code ObservedProgress} finds out from the cluster how far a plan was applied when its journal is gone.
 */
@NullMarked
package io.stretchc.recovery.run.resume;

import org.jspecify.annotations.NullMarked;
