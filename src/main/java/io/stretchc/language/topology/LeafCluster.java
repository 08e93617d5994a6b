package io.stretchc.language.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A separate cluster whose servers connect to the main cluster (the backbone) as leaf nodes. */
public record LeafCluster(
        String name,
        @Nullable String domain,
        UniqueTag uniqueTag,
        RouteSeeds routes,
        @Nullable RouteCredentials routeCredentials,
        ServerSettings defaults,
        List<ServerSpec> servers,
        Access access,
        Tls tls,
        List<Remote> remotes) {

    /**
     * A leaf node connection to the backbone.
     *
     * @param account the local account that the connection is bound to
     * @param sites the sites of the backbone to connect to; empty for all
     * @param tls whether the connection uses the leaf cluster's {@code tls.leaf}
     */
    public record Remote(
            AccountName account,
            List<SiteName> sites,
            @Nullable String nkeyFile,
            @Nullable String credsFile,
            boolean tls) {}
}
