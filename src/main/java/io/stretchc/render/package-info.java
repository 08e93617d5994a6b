/**
 * Renders plans as text, Markdown, HTML and shell scripts. Each other subject has a package below this one. All renderers
 * are pure functions from values to strings. The classes named {@code ...Descriptions} hold the texts that several
 * formats share.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.render;
