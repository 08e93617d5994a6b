/** The output about mirrored clusters. */
@NullMarked
package io.stretchc.render.mirroring;

import org.jspecify.annotations.NullMarked;
