/**
 * A cluster whose servers do not all reach each other. A {@code Survey} has a snapshot of each partition. It shows a
 * {@code SplitBrain}, and {@code BootCheck} decides from it whether a stopped server may start.
 */
@NullMarked
package io.stretchc.cluster.status.partition;

import org.jspecify.annotations.NullMarked;
