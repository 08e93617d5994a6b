package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.CHANGES_MEMBERS;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.NEVER_SKIPPED;
import static io.stretchc.recovery.steps.Trait.STOPS_SERVER;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import java.util.EnumSet;
import java.util.Set;

/**
 * Stops a server permanently. The action is performed even if the server is already unreachable, because a running
 * server is unreachable for a moment right after its removal from the meta group (2.15.3).
 */
@JsonTypeName("stop_server")
public record StopServer(
        @JsonProperty("server") ServerName server,
        @JsonProperty("role") Role role) implements Action.OnServer {
    @Override
    public String title() {
        return "Stop " + NameLists.describeServer(role, server);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.stopServer(this);
    }

    @Override
    public Set<Trait> traits() {
        return EnumSet.of(NEEDS_DRIVER, CHANGES_MEMBERS, STOPS_SERVER, NEVER_SKIPPED);
    }
}
