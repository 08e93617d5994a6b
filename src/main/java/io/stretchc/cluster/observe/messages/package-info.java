/**
 * Reads the stored messages of a stream. Nothing here creates a consumer, which would change what the stream retains.
 */
@NullMarked
package io.stretchc.cluster.observe.messages;

import org.jspecify.annotations.NullMarked;
