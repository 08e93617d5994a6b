/** Differences between topologies, files and clusters as text, Markdown, JSON and GitHub annotations. */
@org.jspecify.annotations.NullMarked
package io.stretchc.render.diff;
