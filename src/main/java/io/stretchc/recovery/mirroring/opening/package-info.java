/**
 * What a promoted stream needs before it accepts writes, and what opening it does to its messages and to the streams that
 * copy from it.
 */
@NullMarked
package io.stretchc.recovery.mirroring.opening;

import org.jspecify.annotations.NullMarked;
