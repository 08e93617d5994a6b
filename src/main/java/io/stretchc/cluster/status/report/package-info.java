/**
 * The result of {@code stretchc status}, as its screen, its JSON and its metrics show it. Start with {@code ClusterStatus}.
 */
@NullMarked
package io.stretchc.cluster.status.report;

import org.jspecify.annotations.NullMarked;
