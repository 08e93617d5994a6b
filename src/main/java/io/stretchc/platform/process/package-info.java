/** Runs external programs with a timeout, and captures the end of their output. */
@org.jspecify.annotations.NullMarked
package io.stretchc.platform.process;
