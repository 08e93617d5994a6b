package io.stretchc.release;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.template.PackagedText;
import java.util.List;
import java.util.stream.Stream;

/**
 * The facts in which releases of nats-server differ: the statement, what was seen on which releases, the tests on real
 * servers that rely on it, and the versions for which it is true. Outside this package nothing compares versions.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists are copies that cannot be changed
public enum ServerFact {
    SUPPORTED,

    // Elections
    EMPTY_VOTES_NEED_ALL_MEMBERS,
    UNKNOWN_VOTES_IGNORED,
    META_RESCUE,

    // Members
    REMOVED_NAMES_EXPIRE,

    // Streams
    UPDATES_NEED_QUORUM,
    MISSING_REPLICAS_REFILLED,
    FAILED_REMAP_CHANGES_NOTHING,
    STREAM_PEER_REMOVED_BY_ID,
    RESTORED_SOURCES_TAKEN_AGAIN,
    ARCHIVES_BY_MESSAGE,
    CONSUMERS_LIMITED,
    RETENTION_CHANGES,
    MIRRORS_PROMOTED,
    CONSUMER_LIMIT_CHANGES,
    REPUBLISH_CHANGES,
    UNKNOWN_FIELDS_REFUSED,

    // Levels of the JetStream API
    API_LEVEL_1,
    API_LEVEL_2,
    API_LEVEL_3,
    API_LEVEL_4,
    API_LEVEL_5,

    // Releases side by side
    DELETED_RANGES_REPLICATED,
    DELETED_RANGES_UNDERSTOOD,
    COPYING_SURVIVES_GROWTH,
    COPYING_SURVIVES_SHRINKING,
    GROUP_CHANGES_DESIRED,
    DESIRED_GROUPS_RESPECTED,

    // Requests to servers
    STEP_DOWN_NAMES_SUCCESSOR,
    CONFIG_DIGEST,
    RELOAD_BY_REQUEST,

    // Configuration
    LEAF_NODES_LOG_IN,
    LEAF_REMOTE_NKEY,
    NO_AUTH_USER_NKEY,
    MAPPINGS_PER_CLUSTER,
    SYNC_INTERVAL,
    HANDSHAKE_FIRST,
    EXCLUDING_TAGS,
    WILDCARD_SUBSCRIPTIONS_COVERED,
    STREAM_SETTINGS_OF_2_10;

    private final String statement;
    private final String seen;
    private final List<String> tests;
    private final List<VersionRange> ranges;

    /** Reads the entry of the table that begins with the name. */
    ServerFact() {
        String entry = Table.TEXT.substring(Table.TEXT.indexOf("\n" + name() + ": ") + 1);
        List<String> lines = entry.split("\n\n", 2)[0].lines().toList();
        tests = lines.stream()
                .filter(l -> l.startsWith(Table.TESTS))
                .flatMap(l -> Stream.of(l.substring(Table.TESTS.length()).split(", ", -1)))
                .toList();
        statement = lines.get(1);
        seen = String.join(" ", lines.subList(2, lines.size() - (tests.isEmpty() ? 0 : 1)));
        ranges = Stream.of(lines.get(0).substring(name().length() + 2).split(", ", -1))
                .map(VersionRange::of)
                .toList();
    }

    private static final class Table {
        static final String TEXT = PackagedText.of("release/facts.txt");
        static final String TESTS = "Tests: ";
    }

    /** Returns whether the fact is true for this version. */
    public boolean isTrueFor(ServerVersion version) {
        return ranges.stream().anyMatch(r -> r.contains(version));
    }

    /** The first version for which the fact is true. */
    public ServerVersion since() {
        return ranges.get(0).from();
    }

    /** The fact as a sentence without a full stop. */
    public String statement() {
        return statement;
    }

    /** The observations, with their versions. */
    public String seen() {
        return seen;
    }

    /** Names of the tests on real servers that rely on the fact; none where it was only measured or read. */
    public List<String> tests() {
        return tests;
    }

    /** The versions for which the fact is true, in their order. */
    public List<VersionRange> ranges() {
        return ranges;
    }
}
