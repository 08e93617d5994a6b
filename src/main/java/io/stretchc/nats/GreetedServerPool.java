package io.stretchc.nats;

import io.nats.client.impl.NatsServerPool;
import io.nats.client.support.NatsUri;
import io.stretchc.compiler.resolve.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The servers that a connection may use, and the names that their certificates may have. The first connection goes to a
 * server that sent a greeting: the hosts of a lost site do not refuse connections, and the library would wait for them.
 */
final class GreetedServerPool extends NatsServerPool {
    private final Set<String> configuredHosts = new TreeSet<>();
    private final Set<String> greetedAddresses = new TreeSet<>();
    private final @Nullable String tlsName;
    private final Tunnels tunnels;

    /**
     * Creates the pool.
     *
     * @param greetedUrls the URLs that sent a greeting
     */
    GreetedServerPool(ConnectionSettings settings, List<String> greetedUrls) throws CredentialsException {
        for (String url : settings.urls()) {
            configuredHosts.add(ServerAddress.parse(url).host());
        }
        for (String url : greetedUrls) {
            this.greetedAddresses.add(
                    ServerAddress.parse(settings.tunnels().urlFor(url)).hostAndPort());
        }
        this.tlsName = settings.tls().name();
        this.tunnels = settings.tunnels();
    }

    @Override
    public @Nullable NatsUri peekNextServer() {
        NatsUri next = super.peekNextServer();
        return next != null && greetedAddresses.contains(next.getHost() + ":" + next.getPort()) ? next : null;
    }

    /**
     * Returns the acceptable certificate names for a host; the first is sent as SNI. A server that the cluster
     * announced, usually by IP address, may have any name that the user gave, as with the {@code nats} CLI.
     */
    List<String> acceptableNames(HostPort connected) {
        String host = tunnels.serverAt(connected).host();
        if (configuredHosts.contains(host)) {
            return List.of(tlsName == null ? host : tlsName);
        }
        var names = tlsName == null ? new ArrayList<>(configuredHosts) : new ArrayList<>(List.of(tlsName));
        names.add(host);
        return names;
    }
}
