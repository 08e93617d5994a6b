/**
 * Compares a topology with an earlier one, with a running cluster or with configuration files, and reports what the
 * change means for servers, streams and fault tolerance. Start at {@link TopologyComparison}.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.change.diff;
