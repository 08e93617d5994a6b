package io.stretchc.cluster.host;

/**
 * The store directory of a server on its host.
 *
 * @param path the absolute path
 * @param hasData whether nats-server has written to it
 * @param setAsidePath where its data goes before the server starts with an empty store
 */
public record StoreDirectory(String path, boolean hasData, String setAsidePath) {}
