package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.ADDS_VOTES;
import static io.stretchc.recovery.steps.Trait.CHANGES_MEMBERS;
import static io.stretchc.recovery.steps.Trait.EMPTIES_STORE;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.OVERRIDES_UNREACHABLE;
import static io.stretchc.recovery.steps.Trait.OVERRIDES_WITHOUT_META_LEADER;
import static io.stretchc.recovery.steps.Trait.PREVENTS_REJOIN;
import static io.stretchc.recovery.steps.Trait.STARTS_SERVER;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Stored;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Starts a server that is stopped.
 *
 * @param role the role, which selects the configuration file; a stand-in has the name of a lost server
 * @param blank whether the server must start with an empty store
 * @param bannedGroups the Raft groups in which a stand-in may not campaign; see {@link YoungGroups}
 */
@JsonTypeName("start_server")
public record StartServer(
        @JsonProperty("server") ServerName server,
        @JsonProperty("role") Role role,
        @JsonProperty("site") SiteName site,
        @JsonProperty("blank") boolean blank,

        @JsonProperty("no_campaign_in") @Stored(optional = true)
        List<String> bannedGroups)
        implements Action.OnServer {
    public StartServer(ServerName server, Role role, SiteName site, boolean blank) {
        this(server, role, site, blank, List.of());
    }

    @Override
    public Optional<List<String>> campaignBan() {
        return role == Role.STAND_IN && blank ? Optional.of(bannedGroups) : Optional.empty();
    }

    @Override
    public Action withoutBans() {
        return new StartServer(server, role, site, blank);
    }

    @Override
    public String title() {
        return "Start " + NameLists.describeServer(role, server) + " in site " + site + (blank ? " (empty store)" : "");
    }

    @Override
    public String hint() {
        return blank && role != Role.STAND_IN
                ? " If the server is up but does not join, its name may have been removed from the meta"
                        + " group earlier. A removed name is rejected for five minutes; up to 2.10.27 and 2.11.1,"
                        + " until the other servers have restarted."
                : "";
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.startServer(this);
    }

    @Override
    public Set<Trait> traits() {
        Set<Trait> traits = EnumSet.of(NEEDS_DRIVER, CHANGES_MEMBERS, ADDS_VOTES, STARTS_SERVER);
        if (blank) {
            traits.add(OVERRIDES_WITHOUT_META_LEADER);
        }
        if (blank && role == Role.SERVER) {
            traits.add(EMPTIES_STORE);
        }
        if (role.votesOnly()) {
            traits.add(OVERRIDES_UNREACHABLE);
        }
        if (role == Role.STAND_IN) {
            // A stand-in has the peer id of the server that it replaces, so the two can never both run.
            traits.add(PREVENTS_REJOIN);
        }
        return traits;
    }

    @Override
    public boolean needsEmptyStore() {
        return blank;
    }
}
