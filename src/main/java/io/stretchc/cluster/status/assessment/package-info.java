/**
 * Derives the status of a cluster from the problems that the health checks find: its health, the cause, the impact on
 * clients, and the next steps. Start with {@code StatusReader}.
 */
@NullMarked
package io.stretchc.cluster.status.assessment;

import org.jspecify.annotations.NullMarked;
