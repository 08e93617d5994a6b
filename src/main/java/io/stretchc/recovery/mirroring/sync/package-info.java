/**
 * Decides whether the mirrors of a site match their origins, and gives them what nats-server does not mirror: deletions,
 * and the positions of consumers. {@code MirrorBarrier} waits for them to catch up, and {@code PromotionReadiness} compares
 * their contents before a switchover.
 */
@NullMarked
package io.stretchc.recovery.mirroring.sync;

import org.jspecify.annotations.NullMarked;
