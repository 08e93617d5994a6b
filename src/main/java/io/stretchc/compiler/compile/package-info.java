/**
 * Compiles a resolved topology into nats-server configurations, Helm values and JetStream stream requests, and compares
 * those with what servers and streams currently have.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.compiler.compile;
