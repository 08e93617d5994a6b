package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;
import io.stretchc.platform.hash.Sha256;

/** The name of a server. It is a permanent identity, because the Raft {@link #peerId} is derived from it. */
public record ServerName(@JsonValue String text) implements Comparable<ServerName> {
    private static final String BASE62_DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    private static final int PEER_ID_LENGTH = 8;

    @Override
    public int compareTo(ServerName other) {
        return text.compareTo(other.text);
    }

    /**
     * Returns the Raft peer id that nats-server derives from the name (2.9 to 2.15): the first eight bytes of the
     * name's SHA-256, each as one base-62 digit.
     */
    public String peerId() {
        return shortHash(text);
    }

    /** Returns the hash of {@link #peerId} for any text. nats-server also uses it in other identifiers. */
    public static String shortHash(String text) {
        byte[] hash = Sha256.bytes(text);
        var id = new StringBuilder();
        for (int i = 0; i < PEER_ID_LENGTH; i++) {
            id.append(BASE62_DIGITS.charAt((hash[i] & 0xff) % BASE62_DIGITS.length()));
        }
        return id.toString();
    }

    @Override
    public String toString() {
        return text;
    }
}
