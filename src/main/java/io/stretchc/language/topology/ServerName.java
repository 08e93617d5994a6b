package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;
import io.stretchc.platform.hash.Sha256;

/**
 * The name of a server. Its peer id in the meta group and in stream groups is a hash of the name, see {@link #peerId},
 * so a name is a permanent identity.
 */
public record ServerName(@JsonValue String text) implements Comparable<ServerName> {
    private static final String DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    private static final int PEER_ID = 8;

    @Override
    public int compareTo(ServerName other) {
        return text.compareTo(other.text);
    }

    /**
     * The raft peer id that nats-server derives from the name (every version from 2.9 to 2.15): the first eight bytes of the
     * SHA-256 of the name, as base-62 digits.
     */
    public String peerId() {
        byte[] hash = Sha256.bytes(text);
        var id = new StringBuilder();
        for (int i = 0; i < PEER_ID; i++) {
            id.append(DIGITS.charAt((hash[i] & 0xff) % DIGITS.length()));
        }
        return id.toString();
    }

    @Override
    public String toString() {
        return text;
    }
}
