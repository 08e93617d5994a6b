/** The work of {@code backup}, {@code restore-stream} and {@code salvage}. */
@org.jspecify.annotations.NullMarked
package io.stretchc.application.backup;
