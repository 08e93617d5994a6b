/** Which stored messages the steps of a plan skip, strand or deliver again. Start at {@link MessageForecast}. */
@NullMarked
package io.stretchc.recovery.plan.flow;

import org.jspecify.annotations.NullMarked;
