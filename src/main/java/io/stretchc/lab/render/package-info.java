/** Renders the audit of a load as text and JSON. */
@org.jspecify.annotations.NullMarked
package io.stretchc.lab.render;
