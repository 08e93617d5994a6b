package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.RESTARTS;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;

/**
 * Stops a server and starts it again, with its store. What it kept in memory is forgotten, such as removed names.
 */
@JsonTypeName("restart_server")
@Traits(RESTARTS)
@Said("Restart the {role} {server}, with its store")
public record RestartServer(
        @JsonProperty("server") ServerName server,
        @JsonProperty("role") Role role) implements Action.OnServer {}
