/** Decides whether a cluster can replace its streams now. */
@NullMarked
package io.stretchc.recovery.stages.replace.planning;

import org.jspecify.annotations.NullMarked;
