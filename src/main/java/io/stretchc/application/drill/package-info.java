/**
 * Runs drills. {@link io.stretchc.application.drill.DrillRun} creates a session for each drill, which starts a lab and
 * a load, runs the script of a scenario with the real command line, and audits the result.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.application.drill;
