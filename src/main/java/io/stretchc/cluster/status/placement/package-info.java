/**
 * Decides whether a stream depends on one site although its declared placement allows better. The health checks and the
 * planner share these rules.
 */
@NullMarked
package io.stretchc.cluster.status.placement;

import org.jspecify.annotations.NullMarked;
