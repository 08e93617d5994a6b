/**
 * Requests the monitoring endpoints of servers, such as {@code JSZ} and {@code VARZ}, and parses their replies. Each server
 * is trusted only about itself. {@code JetStreamReader} sends the requests, and {@code StreamCollector} assembles streams
 * from the reports about their replicas.
 */
@NullMarked
package io.stretchc.cluster.observe.monitoring;

import org.jspecify.annotations.NullMarked;
