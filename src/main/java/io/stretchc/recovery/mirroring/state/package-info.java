/**
 * What the two sites have: their streams and consumers, and their records of promotions, checkpoints and saved messages.
 * {@code MirroredState} is one observation of both, and {@code StreamHistory} reads single messages.
 */
@NullMarked
package io.stretchc.recovery.mirroring.state;

import org.jspecify.annotations.NullMarked;
