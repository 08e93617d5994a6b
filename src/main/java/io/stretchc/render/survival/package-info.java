/** The failures that a topology tolerates, as text, Markdown and JSON. */
@org.jspecify.annotations.NullMarked
package io.stretchc.render.survival;
