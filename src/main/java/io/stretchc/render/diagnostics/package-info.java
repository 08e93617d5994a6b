/** Diagnostics of input files as text, JSON, SARIF and GitHub annotations, and the pages of {@code explain}. */
@org.jspecify.annotations.NullMarked
package io.stretchc.render.diagnostics;
