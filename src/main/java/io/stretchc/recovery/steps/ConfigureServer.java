package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.CHANGES_MEMBERS;
import static io.stretchc.recovery.steps.Trait.CONFIGURES_SERVER;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.NEVER_SKIPPED;
import static io.stretchc.recovery.steps.Trait.RESTARTS_SERVER;
import static io.stretchc.recovery.steps.Trait.RETAGS_SERVER;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.Stored;
import io.stretchc.release.ServerFact;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Deploys the configuration that the topology compiles to, with the given tags, and makes the running server use it.
 *
 * @param tags all tags that the server has afterwards: those of the topology, and former ones that streams still need
 * @param restart whether the server is restarted with its store. If false, its version can reload all changed settings
 * @param role {@link Role#STAND_IN} for a stand-in, which has the name of a lost server; null for any other server
 * @param intermediate a phrase for how the configuration of this stage differs from the topology; null if it does not
 * @param emptiesStore whether the restart sets the store aside, because the configuration has another encryption key or directory
 */
@JsonTypeName("configure_server")
public record ConfigureServer(
        @JsonProperty("server") ServerName server,
        @JsonProperty("tags") @Stored(mayBeEmpty = true) List<String> tags,
        @JsonProperty("restart") boolean restart,

        @JsonProperty("role") @Stored(optional = true) @Nullable
        Role role,

        @JsonProperty("intermediate") @Stored(optional = true) @Nullable
        String intermediate,

        @JsonProperty("empties_store") @Stored(optional = true)
        boolean emptiesStore)
        implements Action.OnServer {
    /** Creates the action for the declared configuration. */
    public ConfigureServer(ServerName server, List<String> tags, boolean restart, @Nullable Role role) {
        this(server, tags, restart, role, null, /* emptiesStore= */ false);
    }

    /** Creates the action for a regular server. */
    public ConfigureServer(ServerName server, List<String> tags, boolean restart) {
        this(server, tags, restart, null);
    }

    /**
     * The placeholder for the server id in the reload command. The id changes at every start, so no plan contains it.
     */
    public static final String ID = "SERVER_ID";

    /** Returns whether a server of this version loads the configuration on a request, without a restart or a signal. */
    public boolean isReloadedByRequest(ServerVersion version) {
        return !restart && ServerFact.RELOAD_BY_REQUEST.isTrueFor(version);
    }

    @Override
    public String title() {
        String subject = NameLists.describeServer(Objects.requireNonNullElse(role, Role.SERVER), server);
        return (restart ? "Restart " : "Reload ") + subject + " "
                + Objects.requireNonNullElse(intermediate, "with its new configuration")
                + (emptiesStore ? " (empty store)" : "");
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.configureServer(this);
    }

    @Override
    public Set<Trait> traits() {
        Set<Trait> traits = EnumSet.of(NEEDS_DRIVER, CHANGES_MEMBERS, RETAGS_SERVER, CONFIGURES_SERVER);
        // A reload is never skipped: a server that has reloaded since the plan was made may have read another file.
        traits.add(restart ? RESTARTS_SERVER : NEVER_SKIPPED);
        if (emptiesStore) {
            traits.add(Trait.EMPTIES_STORE);
        }
        return traits;
    }

    @Override
    public String hint() {
        return restart
                ? ""
                : " If the reload was requested, the server rejected the new configuration. Its response or"
                        + " its log has the reason.";
    }

    @Override
    public Optional<List<String>> configuredTags() {
        return Optional.of(tags);
    }
}
