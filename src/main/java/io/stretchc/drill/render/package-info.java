/** Renders the reports of drills as text, JSON, HTML and JUnit XML. */
@org.jspecify.annotations.NullMarked
package io.stretchc.drill.render;
