/** The results of {@code status}, {@code verify} and {@code ok-to-stop}, as text, JSON and metrics. */
@org.jspecify.annotations.NullMarked
package io.stretchc.render.status;
