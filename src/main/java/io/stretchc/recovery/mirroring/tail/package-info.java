/**
 * The messages of a former primary that were not mirrored. {@code FormerOrigin} finds them, {@code TailSaving} saves them,
 * and {@code TailReplay} has the commands that replay them.
 */
@NullMarked
package io.stretchc.recovery.mirroring.tail;

import org.jspecify.annotations.NullMarked;
