package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.CHANGES_MEMBERS;
import static io.stretchc.recovery.steps.Trait.COMPATIBLE_WITH_OLDER_SERVERS;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.RESTARTS_SERVER;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.Stored;
import io.stretchc.release.Upgrades;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Restarts a server with another version of nats-server. The server keeps its configuration and its store.
 *
 * @param from the version that the server runs before
 * @param to the version that the server runs afterwards
 * @param usesFeatureFlag whether the configuration gets {@value #FLAG}. Without that flag, a 2.15 server sends Raft entries
 *     that crash servers up to 2.12
 */
@JsonTypeName("upgrade_server")
public record UpgradeServer(
        @JsonProperty("server") ServerName server,
        @JsonProperty("role") Role role,
        @JsonProperty("from") ServerVersion from,
        @JsonProperty("to") ServerVersion to,
        @JsonProperty("guarded") @Stored(optional = true) boolean usesFeatureFlag)
        implements Action.OnServer {
    /** The setting that lets servers up to 2.12 run beside a 2.15 server. Adding or removing it needs a restart. */
    public static final String FLAG = "feature_flags { js_raft_delete_range: false }";

    @Override
    public String title() {
        return (installsOlderVersion() ? "Roll back " : "Upgrade ") + NameLists.describeServer(role, server) + " from "
                + from + " to " + to + (usesFeatureFlag ? " with `js_raft_delete_range` disabled" : "");
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.upgradeServer(this);
    }

    @Override
    public Set<Trait> traits() {
        Set<Trait> traits = EnumSet.of(NEEDS_DRIVER, CHANGES_MEMBERS, RESTARTS_SERVER);
        if (usesFeatureFlag) {
            traits.add(COMPATIBLE_WITH_OLDER_SERVERS);
        }
        return traits;
    }

    @Override
    public boolean installsOlderVersion() {
        return Upgrades.isUpgrade(to, from);
    }

    @Override
    public ServerVersion installs() {
        return to;
    }

    @Override
    public Optional<ServerVersion> replacedVersion() {
        return Optional.of(from);
    }
}
