/** Commands that work on topology files: they create, check, compare, draw and compile them. */
@org.jspecify.annotations.NullMarked
package io.stretchc.cli.topology;
