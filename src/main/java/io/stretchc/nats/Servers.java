package io.stretchc.nats;

import io.nats.client.impl.NatsServerPool;
import io.nats.client.support.NatsUri;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The servers that a connection may use, and the names that their certificates may have. The first connection goes to a
 * server that sent a greeting: the hosts of a lost site do not refuse connections, and the library would wait for them.
 */
final class Servers extends NatsServerPool {
    private final Set<String> given = new TreeSet<>();
    private final Set<String> there = new TreeSet<>();
    private final @Nullable String name;

    /**
     * Creates the pool.
     *
     * @param there the URLs that sent a greeting
     */
    Servers(Login login, List<String> there) throws CredentialsException {
        for (String url : login.urls()) {
            given.add(ServerAddress.of(url).host());
        }
        for (String url : there) {
            this.there.add(ServerAddress.of(url).place());
        }
        this.name = login.tls().name();
    }

    @Override
    public @Nullable NatsUri peekNextServer() {
        NatsUri next = super.peekNextServer();
        return next != null && there.contains(next.getHost() + ":" + next.getPort()) ? next : null;
    }

    /**
     * Returns the acceptable certificate names for a host; the first is sent as SNI. A server that the cluster
     * announced, usually by IP address, may have any name that the user gave, as with the {@code nats} CLI.
     */
    List<String> names(String host) {
        if (given.contains(host)) {
            return List.of(name == null ? host : name);
        }
        var names = name == null ? new ArrayList<>(given) : new ArrayList<>(List.of(name));
        names.add(host);
        return names;
    }
}
