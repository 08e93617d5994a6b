/** The way back: from the configurations of running servers to a topology. */
@org.jspecify.annotations.NullMarked
package io.stretchc.importer;
