/**
 * Turns the monitoring replies of servers into a {@link io.stretchc.cluster.snapshot.ClusterSnapshot}. Each server is
 * trusted only about itself. {@link io.stretchc.cluster.observe.Observer} reads a live cluster through a {@link
 * io.stretchc.cluster.observe.ClusterQuery}; {@link io.stretchc.cluster.observe.ArchiveReader} reads the same replies
 * from an archive of {@code nats audit gather}. The package also has the error types of the JetStream API.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.cluster.observe;
