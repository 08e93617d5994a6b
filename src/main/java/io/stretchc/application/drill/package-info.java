/** Runs drills: a lab, a load, a loss, the recovery, and the audit. */
@org.jspecify.annotations.NullMarked
package io.stretchc.application.drill;
