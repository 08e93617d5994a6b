/** Measurements of a drill, and the figures made from them. */
@org.jspecify.annotations.NullMarked
package io.stretchc.drill.report;
