package io.stretchc.cluster.host;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.regex.Pattern;

/**
 * A directory with JetStream data that no server uses, and that nats-server does not count.
 *
 * @param server the server in whose store it was found
 * @param path where it is on the host of that server
 * @param modifiedEpochSecond when the directory itself last changed, which tells it from a later one with its name
 */
public record KeptStore(
        @JsonProperty("server") ServerLocation server,
        @JsonProperty("name") String name,
        @JsonProperty("path") String path,
        @JsonProperty("bytes") long bytes,
        @JsonProperty("modified") long modifiedEpochSecond) {
    public static final String BACKUP_PREFIX = "copy.";
    public static final String SET_ASIDE_PREFIX = "set-aside.";

    /** Ends the name of a directory while it is created or deleted. */
    public static final String PARTIAL_SUFFIX = ".part";

    /** A backup has the name of its run, which is a time and a plan ID. An old store has a number. */
    private static final Pattern OWN_NAME = Pattern.compile(
            "(copy\\.\\d{4}-\\d\\d-\\d\\dT\\d\\d\\.\\d\\d\\.\\d\\dZ-[0-9a-f]+|set-aside\\.\\d+)\\+*(\\.part)?");

    /** How the directory came about. */
    public enum Kind {
        BACKUP("store backup"),
        /** It was set aside before its server started empty. */
        OLD_STORE("old store"),
        /** It is still in place, but its server is a stopped standby, or has left the cluster. */
        UNUSED_STORE("unused store");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    public Kind kind() {
        if (name.startsWith(BACKUP_PREFIX)) {
            return Kind.BACKUP;
        }
        return name.startsWith(SET_ASIDE_PREFIX) ? Kind.OLD_STORE : Kind.UNUSED_STORE;
    }

    /** Returns what identifies it in {@code status} and for {@code plan --prune}. */
    public String id() {
        return server.instance() + "/" + name;
    }

    /** Returns whether it has a name that stretchc gives. No plan deletes any other directory. */
    public boolean isDeletable() {
        return OWN_NAME.matcher(name).matches();
    }

    public boolean isPartial() {
        return name.endsWith(PARTIAL_SUFFIX);
    }
}
