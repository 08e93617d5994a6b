/** The parts of a displayed plan that its formats share: changes, data at risk, groups of steps and progress. */
@org.jspecify.annotations.NullMarked
package io.stretchc.render.plan;
