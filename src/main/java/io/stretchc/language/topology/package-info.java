/** The model of a topology file: immutable records without source positions, before inherited settings are resolved. */
@org.jspecify.annotations.NullMarked
package io.stretchc.language.topology;
