package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cluster of its own that connects to the backbone as leaf nodes. */
public record LeafCluster(
        @JsonProperty("name") String name,
        @JsonProperty("domain") @Nullable String domain,
        @JsonProperty("unique_tag") UniqueTag uniqueTag,
        @JsonProperty("routes") RouteSeeds routes,
        @JsonProperty("defaults") ServerSettings defaults,
        @JsonProperty("servers") List<ServerSpec> servers,
        @JsonProperty("access") Access access,
        @JsonProperty("tls") Tls tls,
        @JsonProperty("remotes") List<Remote> remotes) {

    /**
     * A connection to the backbone.
     *
     * @param account account of the leaf cluster that is bound
     * @param sites sites of the backbone to connect to; all of them when empty
     * @param tls whether the connection uses the leaf cluster's {@code tls.leaf}
     */
    public record Remote(
            @JsonProperty("account") AccountName account,
            @JsonProperty("sites") List<SiteName> sites,
            @JsonProperty("nkey_file") @Nullable String nkeyFile,
            @JsonProperty("creds_file") @Nullable String credsFile,
            @JsonProperty("tls") boolean tls) {}
}
