/** Parses YAML into a tree that keeps source positions and the original text of scalars. */
@org.jspecify.annotations.NullMarked
package io.stretchc.language.syntax;
