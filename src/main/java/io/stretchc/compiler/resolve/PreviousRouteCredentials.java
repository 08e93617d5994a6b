package io.stretchc.compiler.resolve;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Optional;

/**
 * The route credentials that some servers still require when a stage begins. nats-server accepts only one password, but a route
 * needs only one direction, and each URL has its own credentials (2.10 to 2.15). So these servers restart in a fixed order, and
 * each dials those after it with the previous credentials. The routes are never without authorization.
 *
 * @param passwordVariable the variable from which these servers have read the password
 * @param servers in the order of their restarts
 */
public record PreviousRouteCredentials(
        @JsonProperty("user") String user,
        @JsonProperty("password_variable") String passwordVariable,
        @JsonProperty("servers") List<Peer> servers) {

    /** A server, and the address at which it accepts routes until it restarts. */
    public record Peer(
            @JsonProperty("server") ServerName server,
            @JsonProperty("host") String host,
            @JsonProperty("port") int port) {
        public HostPort address() {
            return new HostPort(host, port);
        }
    }

    public List<ServerName> order() {
        return servers.stream().map(Peer::server).toList();
    }

    /** Returns the server that keeps these credentials until nobody needs them. */
    public ServerName lastServer() {
        return servers.get(servers.size() - 1).server();
    }

    /** Returns the variable in which a driver gets the previous password. */
    public String variableOfDriver() {
        return passwordVariable + "_PREVIOUS";
    }

    /** Returns the servers that still require these credentials when another one gets its new configuration. */
    public List<Peer> peersAfter(ServerName server) {
        return servers.subList(order().indexOf(server) + 1, servers.size());
    }

    /** Returns the address at which a server reaches a peer that has not restarted before it; empty for any other peer. */
    Optional<HostPort> findAddress(ServerName server, ServerName peer) {
        return peersAfter(server).stream()
                .filter(later -> later.server().equals(peer))
                .map(Peer::address)
                .findFirst();
    }
}
