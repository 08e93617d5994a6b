package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.CALLED_IN_ANY_CASE;
import static io.stretchc.recovery.steps.Trait.STOPS;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;

/**
 * Stops a server for good. One look does not prove that it is stopped: right after its removal, a server is silent for a moment
 * (2.15.3).
 */
@JsonTypeName("stop_server")
@Traits({CALLED_IN_ANY_CASE, STOPS})
@Said("Stop the {role} {server} for good")
public record StopServer(
        @JsonProperty("server") ServerName server,
        @JsonProperty("role") Role role) implements Action.OnServer {}
