/**
 * What a run concludes from successive snapshots, and no single one shows: whether replicas catch up, which streams
 * applications have created or deleted meanwhile, and when writes work again.
 */
@NullMarked
package io.stretchc.recovery.run.watch;

import org.jspecify.annotations.NullMarked;
