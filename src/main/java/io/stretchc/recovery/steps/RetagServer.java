package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.CHANGES_MEMBERS;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.RETAGS_SERVER;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the tags of a server by changing one line of its configuration and reloading it. The new tags apply to
 * placements at once, but no existing stream moves because of them (2.10.27, 2.11.17, 2.15.1).
 *
 * @param tags all tags that the server has afterwards
 * @param liftsBan whether the server is a stand-in that loses its {@linkplain StartServer#bannedGroups ban}, and with it
 *     the tags that show the ban
 */
@JsonTypeName("retag_server")
public record RetagServer(
        @JsonProperty("server") ServerName server,
        @JsonProperty("tags") @Stored(mayBeEmpty = true) List<String> tags,

        @Override @JsonProperty("lifts_ban") @Stored(optional = true)
        boolean liftsBan)
        implements Action.OnServer {
    public RetagServer(ServerName server, List<String> tags) {
        this(server, tags, /* liftsBan= */ false);
    }

    @Override
    public @Nullable Role role() {
        return liftsBan ? Role.STAND_IN : null;
    }

    @Override
    public Optional<List<String>> campaignBan() {
        return liftsBan ? Optional.of(List.of()) : Optional.empty();
    }

    @Override
    public String title() {
        if (liftsBan) {
            return "Reload " + NameLists.describeServer(Role.STAND_IN, server) + ", so that it may campaign";
        }

        return "Reload server " + server + (tags.isEmpty() ? " without tags" : " with tags " + String.join(", ", tags));
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.retagServer(this);
    }

    @Override
    public Set<Trait> traits() {
        return EnumSet.of(NEEDS_DRIVER, CHANGES_MEMBERS, RETAGS_SERVER);
    }
}
