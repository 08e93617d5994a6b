/** Generates random drills from a seed: their streams, losses, changes and injected faults. */
@org.jspecify.annotations.NullMarked
package io.stretchc.drill.random;
