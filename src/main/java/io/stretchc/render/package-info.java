/**
 * The screens, tables and groups that all renderers use, and the public renderers of plans. Each subject has a package
 * below this one. All renderers are pure functions from values to strings. The classes named {@code ...Descriptions}
 * hold the texts that several formats share.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.render;
