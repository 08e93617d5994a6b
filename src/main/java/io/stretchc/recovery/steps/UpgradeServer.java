package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.RESTARTS;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.Key;

/**
 * Stops a server and starts it again with another release of nats-server, and with the same configuration and store.
 *
 * @param from the release that it runs before
 * @param to the release that it runs afterwards
 * @param guarded whether its configuration gets {@value #FLAG}: then servers up to 2.12 can run beside one of 2.15, which
 *     otherwise sends them entries that crash them
 */
@JsonTypeName("upgrade_server")
@Traits(RESTARTS)
public record UpgradeServer(
        @JsonProperty("server") ServerName server,
        @JsonProperty("role") Role role,
        @JsonProperty("from") ServerVersion from,
        @JsonProperty("to") ServerVersion to,
        @JsonProperty("guarded") @Key(optional = true) boolean guarded)
        implements Action.OnServer {
    /** The setting that keeps servers up to 2.12 alive beside one of 2.15. It needs a restart, to begin and to end. */
    public static final String FLAG = "feature_flags { js_raft_delete_range: false }";

    @Override
    public boolean is(Trait trait) {
        return trait == Trait.SPARES_OLDER_SERVERS ? guarded : OnServer.super.is(trait);
    }

    @Override
    public String title() {
        return "Restart the " + role.title() + " " + server + " with nats-server " + to + " instead of " + from
                + (guarded ? ", and with `js_raft_delete_range` off" : "");
    }

    @Override
    public ServerVersion installs() {
        return to;
    }
}
