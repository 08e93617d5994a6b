/**
 * The driver for the official NATS Helm chart. The chart owns the pods, and stretchc owns one Secret in each site; see
 * {@link io.stretchc.compiler.compile.PodLayout}. The driver changes no field of an object that the chart has created,
 * never deletes a volume claim, and does not wait for readiness, which needs a meta leader.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.driver.kubernetes;
