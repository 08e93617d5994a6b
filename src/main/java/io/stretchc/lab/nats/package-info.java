/** Connects the load and the audit to a real cluster, with the NATS client library. */
@org.jspecify.annotations.NullMarked
package io.stretchc.lab.nats;
