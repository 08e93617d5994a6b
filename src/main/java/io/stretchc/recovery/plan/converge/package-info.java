/**
 * Plans that change a healthy cluster to what its topology declares (converge): servers, configurations and streams.
 */
@NullMarked
package io.stretchc.recovery.plan.converge;

import org.jspecify.annotations.NullMarked;
