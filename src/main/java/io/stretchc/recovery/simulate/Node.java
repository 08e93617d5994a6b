package io.stretchc.recovery.simulate;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server of the model. Its name is its identity in every group: a blank server with the name of a dead one is the same
 * peer to the others, on every version.
 *
 * @param site the site in which it runs; a stand-in runs elsewhere than its original
 * @param tags the tags in lower case
 * @param processId id of its process; every start gives it another
 * @param configLoadTime when it read its configuration last; empty if it was not asked
 */
public record Node(
        ServerName name,
        @Nullable SiteName site,
        ServerVersion version,
        List<String> tags,
        Role role,
        State state,
        String processId,
        String configLoadTime) {
    public Node {
        tags = tags.stream().map(Tag::fold).toList();
    }

    /** A server whose process is the one that ran in the beginning. */
    public Node(
            ServerName name,
            @Nullable SiteName site,
            ServerVersion version,
            List<String> tags,
            Role role,
            State state) {
        this(name, site, version, tags, role, state, "N" + name, "");
    }

    /** The state of its process. */
    public enum State {
        UP,
        DOWN,
        /** It runs without JetStream, as the topology declares. */
        PLAIN,
        /** It runs, and its JetStream was switched off by its removal from the meta group: it votes in nothing. */
        DISABLED
    }

    Node withTags(List<String> newTags) {
        return new Node(name, site, version, newTags, role, state, processId, configLoadTime);
    }

    Node withState(State newState) {
        return new Node(name, site, version, tags, role, newState, processId, configLoadTime);
    }

    Node withVersion(ServerVersion newVersion) {
        return new Node(name, site, newVersion, tags, role, state, processId, configLoadTime);
    }

    /** The server after a start: another process with an id of its own. */
    Node afterStart() {
        State newState = state == State.PLAIN ? State.PLAIN : State.UP;
        return new Node(name, site, version, tags, role, newState, "N" + name + "-2", "at its start");
    }

    /** The server after it read its configuration again. */
    Node afterReload() {
        return new Node(name, site, version, tags, role, state, processId, "at a reload");
    }
}
