/** Renderers of plans that have stages. */
@NullMarked
package io.stretchc.render.stages;

import org.jspecify.annotations.NullMarked;
