/**
 * Reads the source tree into a {@link io.stretchc.language.topology.Topology}. Values that violate the schema are
 * ignored, so that all other checks can still run.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.language.read;
