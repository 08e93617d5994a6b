/**
 * Reads a live cluster without changing it. This package has the connection, {@code ClusterQuery}, with its timeouts and
 * faults, and what is known about the JetStream API itself: its errors and its paged listings.
 *
 * <ul>
 *   <li>{@code monitoring} requests and parses the monitoring replies of single servers.
 *   <li>{@code probe} makes a snapshot of them. Start with its {@code Observer}.
 *   <li>{@code messages} reads the messages of a stream.
 *   <li>{@code flow} finds out whether mirrors, sources and work queues pass messages on.
 *   <li>{@code deletions} finds out what clients have deleted.
 * </ul>
 */
@NullMarked
package io.stretchc.cluster.observe;

import org.jspecify.annotations.NullMarked;
