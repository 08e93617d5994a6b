/**
 * Tests that run stretchc against real nats-server processes. Those tagged {@code long} run only with {@code -Pall}.
 * Those tagged {@code root} need Linux namespaces, and also run with {@code -Pdrivers} unless they are long.
 * Classes run in parallel JVMs, so each needs ports of its own, or the {@code FixedPorts} extension.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.real;
