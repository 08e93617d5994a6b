/** Commands that create, show and apply plans. */
@org.jspecify.annotations.NullMarked
package io.stretchc.cli.plan;
