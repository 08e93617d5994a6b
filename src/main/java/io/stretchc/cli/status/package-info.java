/** Commands that read the state of a live cluster, and change nothing. */
@org.jspecify.annotations.NullMarked
package io.stretchc.cli.status;
