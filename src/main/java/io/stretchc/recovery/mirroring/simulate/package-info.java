/**
 * Runs a plan with the real coordinator on a model of the observed sites, before the plan is shown. {@code
 * MirroredSimulator} lists the rules that must hold after every step.
 */
@NullMarked
package io.stretchc.recovery.mirroring.simulate;

import org.jspecify.annotations.NullMarked;
