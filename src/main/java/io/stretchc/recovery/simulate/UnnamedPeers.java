package io.stretchc.recovery.simulate;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.language.topology.ServerName;
import java.util.Optional;

/**
 * A world identifies peers by their server names, so it gives a peer whose name is unknown one that encodes its id.
 */
final class UnnamedPeers {
    private static final String PREFIX = "(peer ";
    private static final String SUFFIX = ")";

    private UnnamedPeers() {}

    static ServerName encode(String peerId) {
        return new ServerName(PREFIX + peerId + SUFFIX);
    }

    /** Returns the peer id; empty for the name of a real server. */
    static Optional<String> decode(ServerName name) {
        String text = name.text();
        return text.startsWith(PREFIX) && text.endsWith(SUFFIX)
                ? Optional.of(text.substring(PREFIX.length(), text.length() - SUFFIX.length()))
                : Optional.empty();
    }

    /** Returns a peer as a snapshot has it: without a name if that only encodes its id. */
    static Member toMember(ServerName name, Member.Live live) {
        return decode(name)
                .map(peerId -> new Member(null, peerId, live))
                .orElseGet(() -> new Member(name, name.peerId(), live));
    }
}
