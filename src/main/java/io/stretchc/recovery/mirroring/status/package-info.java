/**
 * Compares the two sites for {@code status}, {@code verify} and {@code drift}: what a failover would lose now, what is wrong
 * between them, and the next steps. Start with {@code MirroringAssessment}.
 */
@NullMarked
package io.stretchc.recovery.mirroring.status;

import org.jspecify.annotations.NullMarked;
