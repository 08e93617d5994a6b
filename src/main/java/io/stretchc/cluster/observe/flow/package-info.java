/**
 * Finds out whether messages get into mirrors and sourcing streams, and out of work queues. Start with {@code FlowProbe},
 * which reads both ends of each link in rounds.
 */
@NullMarked
package io.stretchc.cluster.observe.flow;

import org.jspecify.annotations.NullMarked;
