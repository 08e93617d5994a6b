/**
 * Takes the snapshot of a cluster. {@code Observer} lists the phases of a live observation, and {@code ArchiveReader} reads
 * the same replies from an archive of {@code nats audit gather}. Each probe asks one further question that the first
 * replies leave open, such as whether a lagging replica catches up.
 */
@NullMarked
package io.stretchc.cluster.observe.probe;

import org.jspecify.annotations.NullMarked;
