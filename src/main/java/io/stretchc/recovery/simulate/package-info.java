/**
 * The simulator. It models the meta group and the streams with the election rules of each nats-server version, applies
 * a plan to that model, and proves that the plan violates no safety rule. Start at {@link Simulator}.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.recovery.simulate;
