package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.CHANGES_MEMBERS;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.RESTARTS_SERVER;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import java.util.EnumSet;
import java.util.Set;

/**
 * Restarts a server with its store. The server forgets what it keeps only in memory, such as the removed peers.
 *
 * @param removesFeatureFlag whether its configuration loses {@value UpgradeServer#FLAG}
 */
@JsonTypeName("restart_server")
public record RestartServer(
        @JsonProperty("server") ServerName server,
        @JsonProperty("role") Role role,

        @JsonProperty("removes_flag") @Stored(optional = true)
        boolean removesFeatureFlag)
        implements Action.OnServer {
    /** Creates the restart with an unchanged configuration. */
    public RestartServer(ServerName server, Role role) {
        this(server, role, /* removesFeatureFlag= */ false);
    }

    @Override
    public String title() {
        return "Restart " + NameLists.describeServer(role, server)
                + (removesFeatureFlag ? " without the feature flag" : "");
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.restartServer(this);
    }

    @Override
    public Set<Trait> traits() {
        Set<Trait> traits = EnumSet.of(NEEDS_DRIVER, CHANGES_MEMBERS, RESTARTS_SERVER);
        if (removesFeatureFlag) {
            traits.add(Trait.REMOVES_FEATURE_FLAG);
        }
        return traits;
    }
}
