/** Runs the replacement of a stream on a model of the streams, before a plan shows it. */
@NullMarked
package io.stretchc.recovery.stages.replace.simulate;

import org.jspecify.annotations.NullMarked;
