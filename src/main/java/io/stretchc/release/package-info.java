/**
 * Version-specific knowledge about nats-server: its releases, their settings and differences in behaviour, quorum
 * arithmetic, and which recovery techniques and upgrades work on each.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.release;
