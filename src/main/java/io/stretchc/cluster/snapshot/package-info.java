/**
 * The immutable model of a cluster as observed at one moment. Start at {@link
 * io.stretchc.cluster.snapshot.ClusterSnapshot}.
 *
 * <p>Each record separates what changes only when somebody changes the cluster from a nested {@code Live} record with
 * what changes by itself, such as leaders, lags and message counts. Fingerprints cover only the former.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.cluster.snapshot;
