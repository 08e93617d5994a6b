package io.stretchc.cluster.host;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.Collection;
import java.util.List;

/** A server on a host. A stand-in has the name of its original, so only the role tells the two apart. */
public record ServerLocation(
        @JsonProperty("server") ServerName server,
        @JsonProperty("role") Role role,
        @JsonProperty("host") String host) {

    public static ServerLocation of(ServerModel model) {
        return new ServerLocation(model.name(), model.role(), model.host());
    }

    public static List<ServerName> names(Collection<ServerLocation> locations) {
        return locations.stream().map(ServerLocation::server).toList();
    }

    /**
     * Returns the name that identifies the server on its host, and that is valid for a directory and a systemd unit.
     * It stays the same when a replacement becomes a regular server.
     */
    public String instance() {
        return toIdentifier(server.text()) + (role == Role.STAND_IN ? "-stand-in" : "");
    }

    /** Encodes the characters of a name that a systemd unit cannot have. */
    public static String toIdentifier(String name) {
        return Messages.percentEncode(name, "_.-").replace('%', ':');
    }

    /** Returns whether both are the same installation, even if its role has changed since. */
    public boolean isSameInstance(ServerLocation other) {
        return host.equals(other.host) && instance().equals(other.instance());
    }

    /** Names the server for a message, such as {@code stand-in `us_1`}. */
    public String describe() {
        return (role.votesOnly() ? role.title() : "server") + " " + Messages.quote(server);
    }
}
