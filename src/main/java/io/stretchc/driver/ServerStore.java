package io.stretchc.driver;

import io.stretchc.cluster.host.ServerLocation;
import java.nio.file.Path;
import java.util.List;

/** The store directory of a server, which need not run. */
public record ServerStore(ServerLocation server, String path, KeptStoreFiles files) {
    public static ServerStore onThisMachine(ServerLocation server, Path store) {
        Path absolute = store.toAbsolutePath().normalize();
        return new ServerStore(server, absolute.toString(), new LocalKeptStoreFiles(absolute));
    }

    /** Reaches the stores of a cluster. */
    public interface Finder {
        /** Returns the stores of all servers that are known on a host. */
        List<ServerStore> findStores(String host) throws HostException;
    }
}
