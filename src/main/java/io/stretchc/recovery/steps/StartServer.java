package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.ADDS_VOTES;
import static io.stretchc.recovery.steps.Trait.STARTS;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;

/**
 * Starts a server.
 *
 * @param role the role, which selects the configuration; a stand-in has the name of a lost server
 * @param blank whether its store must be empty before
 */
@JsonTypeName("start_server")
@Traits({ADDS_VOTES, STARTS})
public record StartServer(
        @JsonProperty("server") ServerName server,
        @JsonProperty("role") Role role,
        @JsonProperty("site") SiteName site,
        @JsonProperty("blank") boolean blank)
        implements Action.OnServer {
    @Override
    public String title() {
        return "Start the " + role.title() + " " + server + " in " + site + (blank ? ", with an empty store" : "");
    }

    @Override
    public boolean needsEmptyStore() {
        return blank;
    }

    /** A stand-in is the same member as the original that would come back. */
    @Override
    public boolean is(Trait trait) {
        return switch (trait) {
            case EMPTIES -> blank && role == Role.SERVER;
            case EXCLUDES_RETURN -> role == Role.STAND_IN;
            case FORCES -> role.votesOnly();
            case FORCES_WITHOUT_META_LEADER -> blank;
            default -> OnServer.super.is(trait);
        };
    }
}
