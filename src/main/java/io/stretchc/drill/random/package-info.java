/** Nights at random: what is lost, and what else goes wrong, decided by a seed. */
@org.jspecify.annotations.NullMarked
package io.stretchc.drill.random;
