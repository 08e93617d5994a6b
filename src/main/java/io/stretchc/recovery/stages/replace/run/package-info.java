/** Replaces a stream, from whatever state an earlier run has left. */
@NullMarked
package io.stretchc.recovery.stages.replace.run;

import org.jspecify.annotations.NullMarked;
