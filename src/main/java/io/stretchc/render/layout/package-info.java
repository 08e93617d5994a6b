/** What all renderers share: screens, tables, Markdown escapes, and the grouping of repeated findings. */
@org.jspecify.annotations.NullMarked
package io.stretchc.render.layout;
