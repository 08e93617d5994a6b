/**
 * Plans for maintenance of a cluster that has a meta leader: rolling upgrades (upgrade), draining servers (evacuate),
 * replacing a server (replace), removing stale peers (purge), and rebuilding replicas that lack messages (refill).
 */
@NullMarked
package io.stretchc.recovery.plan.maintenance;

import org.jspecify.annotations.NullMarked;
