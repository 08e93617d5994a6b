package io.stretchc.recovery.simulate;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server in a {@link World}. Its name is its identity in every Raft group: on every version, an empty server under
 * the name of a dead one is the same peer to the others.
 *
 * @param site the site in which it runs; a stand-in runs in another site than its original
 * @param tags the tags, in lower case
 * @param processId changes with every start
 * @param configLoadTime when it last loaded its configuration; empty if unknown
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
        tags = tags.stream().map(Tag::normalize).toList();
    }

    /** Creates a server that has not restarted since the start of the plan. */
    public Node(
            ServerName name,
            @Nullable SiteName site,
            ServerVersion version,
            List<String> tags,
            Role role,
            State state) {
        this(name, site, version, tags, role, state, "N" + name, "");
    }

    /** The state of the server's process. */
    public enum State {
        UP,
        DOWN,
        /** Running without JetStream, as the topology declares. */
        PLAIN,
        /** Running, but its removal from the meta group has disabled JetStream, so it votes in no group. */
        DISABLED
    }

    /**
     * Returns whether declaring a site lost declares this server lost. A stand-in has the name of another server, and
     * can outlive the servers beside which it runs.
     */
    boolean isLostWith(SiteName lostSite) {
        return lostSite.equals(site) && role != Role.STAND_IN;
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

    Node afterStart() {
        State newState = state == State.PLAIN ? State.PLAIN : State.UP;
        return new Node(name, site, version, tags, role, newState, "N" + name + "-2", "at its start");
    }

    Node afterReload() {
        return new Node(name, site, version, tags, role, state, processId, "at a reload");
    }
}
