/**
 * Finds out which streams, consumers and messages clients have deleted, from their requests to the JetStream API, and
 * which deleted consumers seem to have come back.
 */
@NullMarked
package io.stretchc.cluster.observe.deletions;

import org.jspecify.annotations.NullMarked;
