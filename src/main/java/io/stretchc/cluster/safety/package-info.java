/**
 * Decides whether servers can stop without costing a Raft group its quorum. {@code apply} and {@code ok-to-stop} both
 * use this check.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.cluster.safety;
