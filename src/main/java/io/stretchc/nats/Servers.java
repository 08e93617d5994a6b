package io.stretchc.nats;

import io.nats.client.impl.NatsServerPool;
import io.nats.client.support.NatsUri;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The servers that a connection may use, and whose certificates they may show. The first connection is made to a server
 * that greeted: a server of a lost site refuses nothing, and the library would wait for it.
 */
final class Servers extends NatsServerPool {
    private final Set<String> given = new TreeSet<>();
    private final Set<String> there = new TreeSet<>();
    private final @Nullable String name;

    /**
     * The servers of a login.
     *
     * @param there the addresses at which a server was heard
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
     * The names for which the certificate of a server may be, the first of which is what we ask for. A server that the
     * cluster announced, mostly by its IP address, may have any name that the user gave, as with the {@code nats} CLI.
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
