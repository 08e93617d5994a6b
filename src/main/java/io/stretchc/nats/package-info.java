/**
 * Connects to NATS with the jnats client library. {@link ConnectionSettings} says where and how to connect, and {@link
 * Connector} opens the connection. {@link JnatsQuery} and {@link JnatsTransfer} implement the request and backup
 * interfaces of the core on top of it. {@link ContextStore}, {@link KeyFiles} and {@link Pem} read credentials as the
 * {@code nats} CLI does.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.nats;
