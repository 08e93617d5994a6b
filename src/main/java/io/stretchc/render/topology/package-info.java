/** Diagrams of a topology, and the report of its import. */
@org.jspecify.annotations.NullMarked
package io.stretchc.render.topology;
