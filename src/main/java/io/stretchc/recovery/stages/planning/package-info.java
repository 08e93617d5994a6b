/** Orders the stages that take one cluster to its topology. */
@NullMarked
package io.stretchc.recovery.stages.planning;

import org.jspecify.annotations.NullMarked;
