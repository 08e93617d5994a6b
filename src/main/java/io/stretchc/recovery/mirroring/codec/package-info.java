/** The plan files of mirrored clusters. */
@NullMarked
package io.stretchc.recovery.mirroring.codec;

import org.jspecify.annotations.NullMarked;
