/** Reads and writes plan and journal files. */
@NullMarked
package io.stretchc.recovery.codec;

import org.jspecify.annotations.NullMarked;
