package io.stretchc.language.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cluster of its own that connects to the backbone as leaf nodes. */
public record LeafCluster(
        String name,
        @Nullable String domain,
        UniqueTag uniqueTag,
        RouteSeeds routes,
        ServerSettings defaults,
        List<ServerSpec> servers,
        Access access,
        Tls tls,
        List<Remote> remotes) {

    /**
     * A connection to the backbone.
     *
     * @param account account of the leaf cluster that is bound
     * @param sites sites of the backbone to connect to; all of them when empty
     * @param tls whether the connection uses the leaf cluster's {@code tls.leaf}
     */
    public record Remote(
            AccountName account,
            List<SiteName> sites,
            @Nullable String nkeyFile,
            @Nullable String credsFile,
            boolean tls) {}
}
